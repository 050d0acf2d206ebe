package dev.fileswarm.protocol.name;

/** The form of a group's or a site's name. */
public final class Label {
    public static final String FORM = "[a-z0-9][a-z0-9._-]{0,31}";
    public static final String RULE =
            "must have 1 to 32 characters from a-z 0-9 . _ - and start with a letter or digit";

    private Label() {}
}
