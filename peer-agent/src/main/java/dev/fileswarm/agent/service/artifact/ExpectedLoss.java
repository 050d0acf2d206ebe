package dev.fileswarm.agent.service.artifact;

import dev.fileswarm.agent.content.tree.EntryPair;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreePaths;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The files and bytes that a version may lack without counting as a deletion. */
@NullMarked
public record ExpectedLoss(long files, long bytes) {
    public static final ExpectedLoss NONE = new ExpectedLoss(0, 0);
    public static final ExpectedLoss ANY = new ExpectedLoss(Long.MAX_VALUE, Long.MAX_VALUE);

    /** No quantization saves more. A smaller file is more likely a server's error page. */
    private static final int MAX_SHRINKAGE = 64;

    /** Data sets use the formats of the second group too, so the name has to tell. */
    private static final Pattern MODEL_STATE = Pattern.compile(
            "(?i)\\.(ckpt|distcp|gguf|onnx([._]data)?|pdopt|pdparams|safetensors)(\\.part\\w+)?$"
                    + "|(model|weights|checkpoint|ckpt|epoch|step|consolidated|optim|sched|scaler|rng|random_states)[^/]*\\.(bin|h5|msgpack|pkl|pth?)$");

    /**
     * The weights and optimizer files that give way to new weights, such as earlier checkpoints or a larger quantization.
     *
     * @param changes the entries in which two versions differ
     */
    public static ExpectedLoss ofWeights(Supplier<Stream<EntryPair>> changes) {
        List<TreeEntry.File> added = filesOf(changes.get().map(EntryPair::next))
                .filter(file -> isModelState(file) || isOfPyTorch(file))
                .toList();
        Set<String> folders = added.stream()
                .filter(ExpectedLoss::isOfPyTorch)
                .map(file -> TreePaths.parent(file.path()))
                .collect(Collectors.toSet());
        long addedBytes = added.stream().mapToLong(TreeEntry.File::sizeBytes).sum();
        if (addedBytes == 0) return NONE;
        LongSummaryStatistics lost = filesOf(changes.get().map(EntryPair::former))
                .filter(file ->
                        isModelState(file) || (isOfPyTorch(file) && folders.contains(TreePaths.parent(file.path()))))
                .mapToLong(TreeEntry.File::sizeBytes)
                .summaryStatistics();
        return lost.getMax() / MAX_SHRINKAGE > addedBytes
                ? NONE
                : new ExpectedLoss(
                        Math.max(0, lost.getCount() - added.size()), Math.max(0, lost.getSum() - addedBytes));
    }

    private static Stream<TreeEntry.File> filesOf(Stream<@Nullable TreeEntry> entries) {
        return entries.filter(TreeEntry.File.class::isInstance).map(TreeEntry.File.class::cast);
    }

    private static boolean isModelState(TreeEntry file) {
        return MODEL_STATE.matcher(TreePaths.name(file.path())).find();
    }

    private static boolean isOfPyTorch(TreeEntry file) {
        return file.path().endsWith(".pt") || file.path().endsWith(".pth");
    }
}
