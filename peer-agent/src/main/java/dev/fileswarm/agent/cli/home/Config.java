package dev.fileswarm.agent.cli.home;

import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.values.Labels;
import dev.fileswarm.agent.cli.values.NearestWord;
import dev.fileswarm.agent.cli.values.Ports;
import dev.fileswarm.agent.content.store.DurableFiles;
import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.platform.files.FileAccess;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.protocol.SavedText;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * The settings in {@code config.toml}. People may edit the file; commands change single settings in it and leave its other
 * lines, comments too, as they are. Settings of the shared home count where an identity's own has none.
 * Changes to a read-only file are kept beside it, as {@link ConfigChanges}.
 */
public final class Config {
    /** Parsing can take a hundred times as much memory. */
    private static final int MAX_FILE_BYTES = 256 << 10;

    /** Every setting there is; another word in the file is an error, since it is most likely a misspelt one. */
    public static final Set<String> KEYS = new TreeSet<>(Set.of(
            "name",
            "trackers",
            "tracker-id",
            "join-secret",
            "site",
            "shared-folder",
            "tcp-port",
            "udp-port",
            "host",
            "gateway-port",
            "gateway-bind",
            "gateway-cache-size",
            "gateway-for-links",
            "gateway-open",
            "gateway-tls-cert",
            "gateway-tls-key",
            "gateway-url",
            "gateway-trust",
            "gateway-private",
            "gateway-released",
            "gateway-mirror",
            "gateway-hub",
            "bind",
            "limit-down",
            "limit-up",
            "metrics-bind",
            "metrics-port",
            "port-range",
            "proxy",
            "recreate-folders",
            "compression",
            "bucket-cache-size",
            "push-cache-size",
            "history-size",
            "stream-cache-size",
            DiskSettings.GRACE_KEY,
            DiskSettings.RESERVE_KEY,
            DiskSettings.ROOT_KEY,
            DiskSettings.DELETE_KEY,
            ConfiguredFingerprints.KEY,
            ConfiguredSubscriptions.KEY));

    /** What a fresh identity takes over from the shared home. */
    private static final Set<String> SHARED_KEYS = Set.of("trackers", "tracker-id", "join-secret");

    private static final String HEADER = """
            # Fileswarm settings. Commands such as "fileswarm join" update this file and keep your comments.
            # Run "fileswarm doctor" to check it after editing.
            """;

    private final Home home;
    private final Path userHome;
    private Map<String, Object> own;
    private final Map<String, Object> shared;

    private Config(Home home, Path userHome, Map<String, Object> own, Map<String, Object> shared) {
        this.home = home;
        this.userHome = userHome;
        this.own = own;
        this.shared = shared;
    }

    public static Config read(Home home, Path userHome) {
        Map<String, Object> shared = home.shared() == null ? Map.of() : settingsOf(new Home(home.shared(), null));
        return new Config(home, userHome, settingsOf(home), shared);
    }

    public Optional<String> text(String key) {
        return value(key).map(value -> switch (value) {
            case String text -> text;
            case Integer _, Long _ -> value.toString();
            default -> throw invalid(key, "expected a string in quotes");
        });
    }

    public List<String> texts(String key) {
        return value(key)
                .map(value -> switch (value) {
                    case String text -> List.of(text);
                    case List<?> list
                    when list.stream().allMatch(String.class::isInstance) ->
                        list.stream().map(String.class::cast).toList();
                    default -> throw invalid(key, "expected a string in quotes, or an array of strings");
                })
                .orElse(List.of());
    }

    /** The tables of an array of tables, each written as {@code [[KEY]]}. */
    @SuppressWarnings("unchecked") // the keys of a TOML table are strings
    List<Map<String, Object>> tables(String key) {
        Object value = value(key).orElse(List.of());
        if (value instanceof List<?> list && list.stream().allMatch(Map.class::isInstance))
            return (List<Map<String, Object>>) list;
        throw invalid(key, "begin each entry with [[" + key + "]], in double brackets");
    }

    /** Names a table of an array for an error message, with its file and line. */
    String locateTable(String key, int position) {
        String table = "[[" + key + "]] in " + home.file(HomeFile.CONFIG);
        try {
            return table
                    + TomlText.lineOfTable(textOf(home.file(HomeFile.CONFIG)), key, position)
                            .map(line -> ", line " + line)
                            .orElse("");
        } catch (IOException e) {
            return table; // the file has gone since it was read
        }
    }

    /** A setting that is true or false, and false if it is missing. */
    public boolean flag(String key) {
        return switch (value(key).orElse(false)) {
            case Boolean flag -> flag;
            default -> throw invalid(key, "expected true or false, without quotes");
        };
    }

    public Optional<Integer> port(String key) {
        return value(key).map(value -> switch (value) {
            case Integer port when Ports.isAllowed(port) -> port;
            case String port
            when port.matches("[0-9]{1,5}") && Ports.isAllowed(Integer.parseInt(port)) -> Integer.valueOf(port);
            default -> throw invalid(key, "expected " + Ports.RULE);
        });
    }

    /** A setting whose value is the lower-case name of one of an enum's constants. */
    public <E extends Enum<E>> Optional<E> choice(String key, Class<E> type) {
        List<E> constants = List.of(type.getEnumConstants());
        List<String> names = constants.stream()
                .map(constant -> constant.name().toLowerCase(Locale.ROOT))
                .toList();
        return value(key).map(value -> {
            int index = names.indexOf(value.toString().toLowerCase(Locale.ROOT));
            if (index < 0) throw invalid(key, "expected one of " + String.join(", ", names) + ", in quotes");
            return constants.get(index);
        });
    }

    /** The name that this identity is registered under. */
    public Optional<String> name() {
        return text("name");
    }

    /** The label of this machine's location. */
    public Optional<String> site() {
        return text("site").map(text -> Labels.tryParse(text).orElseThrow(() -> invalid("site", Labels.RULE)));
    }

    /** The site in {@code FILESWARM_SITE}, or else that of the settings. */
    public Optional<String> site(Map<String, String> environment) {
        return siteIn(environment).or(this::site);
    }

    public static Optional<String> siteIn(Map<String, String> environment) {
        String variable = environment.getOrDefault("FILESWARM_SITE", "").strip();
        if (variable.isEmpty()) return Optional.empty();
        return Optional.of(Labels.tryParse(variable)
                .orElseThrow(() -> CommandFailure.usage("invalid site in FILESWARM_SITE", Labels.RULE)));
    }

    /** The folder that files offered by bare name are in. */
    public Optional<Path> sharedFolder() {
        try {
            return text("shared-folder").map(text -> Tilde.expand(Path.of(text), userHome));
        } catch (InvalidPathException e) {
            throw invalid("shared-folder", e.getReason());
        }
    }

    public void set(String key, Object value) throws IOException {
        set(Map.of(key, value));
    }

    /** Changes settings in the file, all of them or none. */
    public void set(Map<String, ?> changes) throws IOException {
        change(settings -> settings.putAll(changes));
    }

    public void remove(Set<String> keys) throws IOException {
        if (Files.exists(home.file(HomeFile.CONFIG)) || Files.exists(home.file(HomeFile.CONFIG_CHANGES)))
            change(settings -> settings.keySet().removeAll(keys));
    }

    /** Whether other accounts may see the file: it is provided read-only, and holds no secret. */
    public boolean mayBePublic() throws IOException {
        return isReadOnly(home.file(HomeFile.CONFIG))
                && !readFile(home.file(HomeFile.CONFIG)).containsKey("join-secret");
    }

    private Optional<Object> value(String key) {
        Object value = own.get(key);
        if (value == null && SHARED_KEYS.contains(key)) value = shared.get(key);
        return Optional.ofNullable(value);
    }

    /** Names a setting for an error message, with its file and line. */
    public String locate(String key) {
        boolean isInherited = !own.containsKey(key) && shared.containsKey(key);
        return locate(
                isInherited ? new Home(home.shared(), null).file(HomeFile.CONFIG) : home.file(HomeFile.CONFIG), key);
    }

    /** The error for a setting whose value cannot be used. */
    public CommandFailure invalid(String key, String why) {
        return new CommandFailure(ErrorCode.BAD_CONFIG, "invalid setting " + locate(key), why, "correct that line");
    }

    private static String locate(Path file, String key) {
        String setting = "\"" + key + "\" in " + file;
        try {
            return setting
                    + TomlText.lineOf(textOf(file), key)
                            .map(line -> ", line " + line)
                            .orElse("");
        } catch (IOException e) {
            return setting; // the file has gone since it was read
        }
    }

    private void change(Consumer<Map<String, Object>> edit) throws IOException {
        Map<String, Object> wanted = new HashMap<>(settingsOf(home));
        edit.accept(wanted);
        ConfigChanges changes = ConfigChanges.between(readFile(home.file(HomeFile.CONFIG)), wanted);
        if (trySave(home.file(HomeFile.CONFIG), changes)) DurableFiles.delete(home.file(HomeFile.CONFIG_CHANGES));
        else changes.write(home.file(HomeFile.CONFIG_CHANGES));
        own = settingsOf(home);
    }

    /** Follows a symbolic link, so that a file kept among the user's dotfiles stays linked. */
    private static boolean trySave(Path file, ConfigChanges changes) throws IOException {
        if (isReadOnly(file)) return false;
        boolean exists = Files.exists(file);
        try {
            DurableFiles.write(
                    exists && Files.isSymbolicLink(file) ? file.toRealPath() : file,
                    changes.applyTo(exists ? textOf(file) : HEADER));
            return true;
        } catch (StoreException e) {
            if (!exists || e.kind() == StoreException.Kind.DISK_FULL) throw e;
            return false; // a file that is mounted by itself cannot be replaced
        }
    }

    /** The mode counts too, because root can write to any file. */
    private static boolean isReadOnly(Path file) throws IOException {
        return Files.exists(file)
                && (!Files.isWritable(file) || FileAccess.current().isReadOnly(file));
    }

    private static Map<String, Object> settingsOf(Home home) {
        Map<String, Object> inFile = readFile(home.file(HomeFile.CONFIG));
        return Files.exists(home.file(HomeFile.CONFIG_CHANGES))
                ? ConfigChanges.read(home.file(HomeFile.CONFIG_CHANGES)).applyTo(inFile)
                : inFile;
    }

    private static Map<String, Object> readFile(Path file) {
        if (!Files.exists(file)) return Map.of();
        try {
            Map<String, Object> values = TomlText.parse(textOf(file));
            for (String key : values.keySet()) {
                if (!KEYS.contains(key)) throw unknownKey(file, key);
            }
            return values;
        } catch (AccessDeniedException e) {
            throw CommandFailure.ofDisk(e);
        } catch (IOException | IllegalArgumentException e) {
            throw new CommandFailure(
                    ErrorCode.BAD_CONFIG, "cannot read the settings in " + file, e.getMessage(), "correct the file");
        }
    }

    private static String textOf(Path file) throws IOException {
        return SavedText.decode(SavedText.read(Files.newInputStream(file), MAX_FILE_BYTES));
    }

    private static CommandFailure unknownKey(Path file, String key) {
        String nearest = NearestWord.to(key, KEYS);
        return new CommandFailure(
                ErrorCode.BAD_CONFIG,
                "unknown setting " + locate(file, key),
                nearest == null ? "valid settings: " + String.join(", ", KEYS) : "did you mean \"" + nearest + "\"?");
    }
}
