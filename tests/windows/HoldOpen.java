import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;

/** Reads a file as a viewer does, so that Windows refuses to rename it, until its own input ends: {@code HoldOpen FILE}. */
final class HoldOpen {
    private HoldOpen() {}

    public static void main(String[] arguments) throws IOException {
        try (InputStream _ = new FileInputStream(arguments[0])) {
            System.out.println("open");
            System.in.readAllBytes();
        }
    }
}
