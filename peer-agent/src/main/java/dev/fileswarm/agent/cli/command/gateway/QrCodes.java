package dev.fileswarm.agent.cli.command.gateway;

import dev.fileswarm.agent.cli.output.Style;
import io.nayuki.qrcodegen.DataTooLongException;
import io.nayuki.qrcodegen.QrCode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Draws QR codes with block characters, two modules to a character. */
final class QrCodes {
    /** The margin that the standard asks for, in modules. */
    private static final int QUIET_ZONE = 4;

    /** By whether the upper (2) and the lower (1) module are light. */
    private static final String BLOCKS = " ▄▀█";

    private QrCodes() {}

    /** Returns lines to be shown light on dark, or none if the code would be wider than the terminal. */
    static List<Style.Span> draw(String text, int columns) {
        QrCode code;
        try {
            code = QrCode.encodeText(text, QrCode.Ecc.LOW);
        } catch (DataTooLongException e) {
            return List.of();
        }
        if (code.size + 2 * QUIET_ZONE > columns) return List.of();
        List<Style.Span> lines = new ArrayList<>();
        for (int y = -QUIET_ZONE; y < code.size + QUIET_ZONE; y += 2) {
            StringBuilder line = new StringBuilder();
            for (int x = -QUIET_ZONE; x < code.size + QUIET_ZONE; x++) {
                line.append(BLOCKS.charAt((code.getModule(x, y) ? 0 : 2) + (code.getModule(x, y + 1) ? 0 : 1)));
            }
            lines.add(Style.WHITE_ON_BLACK.of(line.toString()));
        }
        return Collections.unmodifiableList(lines);
    }
}
