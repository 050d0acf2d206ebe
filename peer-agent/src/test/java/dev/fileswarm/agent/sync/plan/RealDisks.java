package dev.fileswarm.agent.sync.plan;

import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.content.store.SmallDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The disks that the machines of real stories use, one story after the other. Where this account may mount, they are two small file systems
 * in memory, which can be made full.
 */
final class RealDisks implements AutoCloseable {
    private final List<Path> tops;
    private final List<SmallDisk> mounted = new ArrayList<>();
    private final List<RealMachine> machines = new ArrayList<>();
    private int spareFolders;

    RealDisks(Path folder) throws Exception {
        Path top = folder.toRealPath();
        this.tops = List.of(Files.createDirectory(top.resolve("first")), Files.createDirectory(top.resolve("second")));
        for (Path disk : tops) SmallDisk.tryMountRoomy(disk).ifPresent(mounted::add);
    }

    boolean canMount() {
        return !mounted.isEmpty();
    }

    List<Faults.Kind> possibleFaults() {
        return Stream.of(Faults.Kind.values())
                .filter(kind -> kind != Faults.Kind.FULL_DISK || canMount())
                .toList();
    }

    /** Ends the machines of the former story, and deletes their files. */
    SimulatedTeam.Maker newMachines(Faults faults) {
        RealDisk.unchecked(this::clear);
        return (team, name, isWriter) -> {
            machines.add(new RealMachine(team, name, isWriter, this, faults));
            return machines.getLast();
        };
    }

    Path homeOf(String machine) {
        return tops.getFirst().resolve(machine + "-home");
    }

    /** History links the files of a folder on the home's disk, and copies those of another. */
    Path folderOf(String machine) {
        return (machine.length() % 2 == 0 ? tops.getFirst() : tops.getLast()).resolve(machine);
    }

    Path newFolder() {
        Path backup = tops.getLast().resolve("spare" + ++spareFolders);
        RealDisk.unchecked(() -> Files.createDirectory(backup));
        return backup;
    }

    void setFull(boolean isFull) throws IOException {
        for (SmallDisk disk : mounted) disk.setFull(isFull);
    }

    private void clear() throws IOException {
        while (!machines.isEmpty()) machines.removeLast().close();
        for (Path top : tops) {
            for (String name : top.toFile().list()) Folders.deleteRecursively(top.resolve(name));
        }
    }

    @Override
    public void close() throws IOException {
        try {
            clear();
        } finally {
            for (SmallDisk disk : mounted) disk.close();
        }
    }
}
