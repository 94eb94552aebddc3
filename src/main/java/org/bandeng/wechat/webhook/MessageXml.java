package org.bandeng.wechat.webhook;

import com.fasterxml.aalto.stax.InputFactoryImpl;
import java.io.StringReader;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.codehaus.stax2.XMLInputFactory2;

/** Reads and writes WeChat's flat XML. Rejects document types and custom entities, and escapes all written text. */
public final class MessageXml {

    /** Elements that may occur only once. A duplicate indicates an injection. */
    private static final Set<String> UNIQUE_ELEMENTS = Set.of(
            "ToUserName", "FromUserName", "CreateTime", "MsgType", "MsgId", "Event", "EventKey", "Content", "Encrypt");

    /** Characters that XML 1.0 forbids. For example, iOS keyboards send U+0002 (reported for several SDKs). */
    private static final Pattern FORBIDDEN =
            Pattern.compile("[\\x00-\\x08\\x0B\\x0C\\x0E-\\x1F\\uFFFE\\uFFFF]|\\p{Cs}");

    /** WeChat's deepest element is four deep: SendPicsInfo/PicList/item/PicMd5Sum. */
    private static final int MAX_DEPTH = 8;

    private static final XMLInputFactory FACTORY = factory();

    private final Map<String, List<String>> values = new LinkedHashMap<>();

    private MessageXml() {}

    private static XMLInputFactory factory() {
        // The JDK's parser needs longer to set itself up than Aalto needs for a whole message.
        XMLInputFactory factory = new InputFactoryImpl();
        factory.setProperty(XMLInputFactory2.P_LAZY_PARSING, false);
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        factory.setProperty(XMLInputFactory.IS_REPLACING_ENTITY_REFERENCES, false);
        factory.setProperty(XMLInputFactory.IS_COALESCING, true);
        return factory;
    }

    /**
     * Reads a body.
     *
     * @throws UnreadableException if it is not WeChat's XML
     */
    public static MessageXml read(String body) {
        String clean = withoutForbidden(body).strip();
        MessageXml xml = new MessageXml();
        try {
            XMLStreamReader reader = FACTORY.createXMLStreamReader(
                    new StringReader(clean.startsWith("\uFEFF") ? clean.substring(1) : clean));
            xml.read(reader);
            // Closing returns the reader's buffers for the next message.
            reader.close();
        } catch (XMLStreamException e) {
            throw new UnreadableException("not well-formed at line %d, column %d"
                    .formatted(
                            e.getLocation() == null ? 0 : e.getLocation().getLineNumber(),
                            e.getLocation() == null ? 0 : e.getLocation().getColumnNumber()));
        }
        UNIQUE_ELEMENTS.stream()
                .filter(name -> xml.all(name).size() > 1)
                .findFirst()
                .ifPresent(name -> {
                    throw new UnreadableException("has \"" + name + "\" twice");
                });
        return xml;
    }

    private void read(XMLStreamReader reader) throws XMLStreamException {
        Deque<String> path = new ArrayDeque<>();
        StringBuilder text = new StringBuilder();
        boolean leaf = false;
        while (reader.hasNext()) {
            switch (reader.next()) {
                case XMLStreamConstants.START_ELEMENT -> {
                    if (path.size() == MAX_DEPTH) {
                        throw new UnreadableException(
                                "has elements within elements, more than %d deep".formatted(MAX_DEPTH));
                    }
                    String name =
                            path.isEmpty() ? "" : (path.size() == 1 ? "" : path.peek() + "/") + reader.getLocalName();
                    if (path.isEmpty() && !"xml".equals(reader.getLocalName())) {
                        throw new UnreadableException("does not begin with <xml>");
                    }
                    path.push(name);
                    text.setLength(0);
                    leaf = true;
                }
                case XMLStreamConstants.CHARACTERS, XMLStreamConstants.CDATA, XMLStreamConstants.SPACE ->
                    text.append(reader.getText());
                case XMLStreamConstants.END_ELEMENT -> {
                    String name = path.pop();
                    if (leaf && !name.isEmpty()) {
                        values.computeIfAbsent(name, key -> new ArrayList<>()).add(text.toString());
                    }
                    leaf = false;
                }
                case XMLStreamConstants.DTD -> throw new UnreadableException("has a document type");
                case XMLStreamConstants.ENTITY_REFERENCE -> throw new UnreadableException("has an entity of its own");
                default -> {
                    // Ignore comments and processing instructions.
                }
            }
        }
    }

    /** The trimmed value of an element below the root ({@code a/b} for one further down); empty if it is not there. */
    public String get(String name) {
        return all(name).isEmpty() ? "" : all(name).get(0).strip();
    }

    /** Returns all values of an element, untrimmed. */
    public List<String> all(String name) {
        return values.getOrDefault(name, List.of());
    }

    /** Writes a text element, omitting characters that XML forbids. */
    public static String element(String name, String text) {
        String clean = withoutForbidden(text);
        return "<" + name + "><![CDATA[" + clean.replace("]]>", "]]]]><![CDATA[>") + "]]></" + name + ">";
    }

    /** The body cannot be read. */
    public static final class UnreadableException extends RuntimeException {
        UnreadableException(String message) {
            super("The body " + message);
        }
    }

    /** Most texts have no suspicious character, and a plain scan is much faster than the pattern. */
    private static String withoutForbidden(String text) {
        for (int i = 0; i < text.length(); i++) {
            char each = text.charAt(i);
            if ((each < ' ' && each != '\n') || Character.isSurrogate(each) || each > 0xFFFD) {
                return FORBIDDEN.matcher(text).replaceAll("");
            }
        }
        return text;
    }
}
