package dev.fileswarm.tracker.limit;

import java.nio.charset.StandardCharsets;
import org.apache.coyote.Adapter;
import org.apache.coyote.http11.AbstractHttp11Protocol;
import org.apache.coyote.http11.Http11Processor;
import org.apache.tomcat.util.buf.MessageBytes;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Accepts host names with underscores, such as those of Compose services, which Tomcat rejects without an option. */
@NullMarked
final class UnderscoreHostProcessor extends Http11Processor {
    UnderscoreHostProcessor(AbstractHttp11Protocol<?> protocol, Adapter adapter) {
        super(protocol, adapter);
    }

    /** Lets Tomcat validate the header with a letter in place of each underscore, and then restores the name. */
    @Override
    protected void parseHost(@Nullable MessageBytes header) {
        String host = header == null ? null : header.toString();
        if (host == null || host.indexOf('_') < 0) {
            super.parseHost(header);
            return;
        }
        byte[] substitute = host.replace('_', 'x').getBytes(StandardCharsets.ISO_8859_1);
        MessageBytes valid = MessageBytes.newInstance();
        valid.setBytes(substitute, 0, substitute.length);
        super.parseHost(valid);
        if (!request.serverName().isNull())
            request.serverName()
                    .setString(host.substring(0, request.serverName().getLength()));
    }
}
