package dev.fileswarm.agent.gateway.http.format;

import dev.fileswarm.protocol.SavedText;
import java.io.IOException;
import java.io.StringReader;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import javax.xml.namespace.QName;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.eclipse.jetty.http.DateGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A WebDAV request for properties (RFC 4918, section 9.1), which writes its answer. Not thread-safe.
 *
 * <p>The answer has no {@code displayname} and no white space between elements, because both confuse clients of Windows.
 */
public final class Propfind {
    /** The body of the 403 for a request for a whole tree. */
    public static final String FINITE_DEPTH_ERROR = "<D:error xmlns:D=\"DAV:\"><D:propfind-finite-depth/></D:error>";

    private static final String DAV = "DAV:";

    /** The answer repeats the requested names for each row. */
    private static final int MAX_NAMES_CHARS = 4_096;

    private static final List<QName> KNOWN = Stream.of(
                    "resourcetype", "getcontentlength", "getcontenttype", "getetag", "getlastmodified", "creationdate")
            .map(name -> new QName(DAV, name))
            .toList();

    private enum Kind {
        ALLPROP,
        PROPNAME,
        PROP
    }

    /** A time in both notations. The rows of a tree share one. */
    private record Dates(Instant time, String http, String iso) {
        Dates(Instant time) {
            this(
                    time,
                    DateGenerator.formatDate(time),
                    time.truncatedTo(ChronoUnit.SECONDS).toString());
        }
    }

    private final Kind kind;
    private final List<QName> names;
    private final Instant now;
    private Dates lastDates = new Dates(Instant.EPOCH);

    private Propfind(Kind kind, List<QName> names, Instant now) {
        this.kind = kind;
        this.names = names;
        this.now = now;
    }

    /**
     * Parses the body of a request. An empty one asks for all properties.
     *
     * @throws XMLStreamException if it is malformed, has a DTD, or names too many properties
     */
    public static Propfind parse(byte[] body, Instant now) throws XMLStreamException {
        if (body.length == 0) return new Propfind(Kind.ALLPROP, KNOWN, now);
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        XMLStreamReader xml = factory.createXMLStreamReader(new StringReader(decode(body)));
        xml.nextTag(); // throws at a DTD
        xml.require(XMLStreamConstants.START_ELEMENT, DAV, "propfind");
        Propfind request = null;
        while (xml.nextTag() == XMLStreamConstants.START_ELEMENT) {
            String element = davName(xml.getName());
            List<QName> children = readChildren(xml);
            switch (element) {
                case "allprop" -> request = new Propfind(Kind.ALLPROP, KNOWN, now);
                case "propname" -> request = new Propfind(Kind.PROPNAME, KNOWN, now);
                case "prop" -> request = new Propfind(Kind.PROP, children, now);
                default -> {} // extensions must be ignored
            }
        }
        if (request == null) throw new XMLStreamException("it asks for nothing");
        if (request.names.stream().mapToInt(name -> emptyElement(name).length()).sum() > MAX_NAMES_CHARS) {
            throw new XMLStreamException("it names too many properties");
        }
        return request;
    }

    /** The parser's own decoder would print its errors on the agent's terminal. */
    private static String decode(byte[] body) {
        return new SavedText(body, StandardCharsets.UTF_8).lenient();
    }

    /** Reads to the end of the current element, and returns the names of its children. */
    private static List<QName> readChildren(XMLStreamReader xml) throws XMLStreamException {
        Set<QName> children = new LinkedHashSet<>();
        for (int depth = 0; depth >= 0; ) {
            xml.next();
            if (xml.isStartElement()) {
                if (depth == 0) children.add(xml.getName());
                depth++;
            } else if (xml.isEndElement()) {
                depth--;
            }
        }
        return List.copyOf(children);
    }

    /**
     * Describes a file, or a folder with its children.
     *
     * @param href the encoded absolute path of the subject, which ends with a slash for a folder
     */
    public void answer(String href, Row subject, Stream<Row> children, Writer out) throws IOException {
        String base = Escape.markup(href);
        out.write("<?xml version=\"1.0\" encoding=\"utf-8\"?><D:multistatus xmlns:D=\"DAV:\">");
        out.write(response(base, subject));
        for (Iterator<Row> rows = children.iterator(); rows.hasNext(); ) {
            switch (rows.next()) {
                case Row.File file -> out.write(response(base + file.href(), file));
                case Row.Folder folder -> out.write(response(base + folder.href(), folder));
                case Row.Link _ -> {}
            }
        }
        out.write("</D:multistatus>");
    }

    private String response(String href, Row row) {
        StringBuilder found = new StringBuilder();
        StringBuilder missing = new StringBuilder();
        for (QName name : names) {
            String property = davName(name);
            String value = valueOf(property, row);
            if (value != null) {
                found.append("<D:" + property + ">" + (kind == Kind.PROPNAME ? "" : value) + "</D:" + property + ">");
            } else if (kind == Kind.PROP) {
                missing.append(emptyElement(name));
            }
        }
        return "<D:response><D:href>" + href + "</D:href>" + propstat(found, "200 OK")
                + (missing.isEmpty() ? "" : propstat(missing, "404 Not Found")) + "</D:response>";
    }

    private static String propstat(CharSequence properties, String status) {
        return "<D:propstat><D:prop>" + properties + "</D:prop><D:status>HTTP/1.1 " + status
                + "</D:status></D:propstat>";
    }

    /** The value as XML; null if the row has no such property. */
    private @Nullable String valueOf(String property, Row row) {
        return switch (property) {
            case "resourcetype" -> row instanceof Row.Folder ? "<D:collection/>" : "";
            case "getcontentlength" -> row instanceof Row.File file ? Long.toString(file.sizeBytes()) : null;
            case "getcontenttype" -> row instanceof Row.File ? ContentTypes.of(row.path()) : null;
            case "getetag" -> row instanceof Row.File file && file.hash() != null ? '"' + file.hash() + '"' : null;
            case "getlastmodified" -> datesOf(row).http();
            case "creationdate" -> datesOf(row).iso();
            default -> null;
        };
    }

    /** A row without a time can change at any moment, so it has the present. Clients then do not keep an old listing. */
    private Dates datesOf(Row row) {
        Instant time = Objects.requireNonNullElse(row.modified(), now);
        if (!time.equals(lastDates.time())) lastDates = new Dates(time);
        return lastDates;
    }

    /** The local name; empty in a foreign namespace. */
    private static String davName(QName name) {
        return name.getNamespaceURI().equals(DAV) ? name.getLocalPart() : "";
    }

    private static String emptyElement(QName name) {
        return "<" + name.getLocalPart() + " xmlns=\"" + Escape.markup(name.getNamespaceURI()) + "\"/>";
    }
}
