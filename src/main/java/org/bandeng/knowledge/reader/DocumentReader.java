package org.bandeng.knowledge.reader;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.bandeng.chinese.MarkupSize;
import org.bandeng.data.ValidationException;
import org.bandeng.knowledge.reader.DocumentText.Warning;
import org.bandeng.spreadsheet.MemoryBudget;
import org.jsoup.Jsoup;

/**
 * Reads a document. The content decides the format, because many a .doc from a government's site is HTML. Each method throws a
 * {@link ValidationException} whose code tells staff what to do instead.
 */
public final class DocumentReader {

    /** A Word file is large because of its pictures, which are not read. */
    public static final int MAX_FILE_BYTES = 10 * 1024 * 1024;

    /** About thirty printed pages. */
    public static final int MAX_CHARACTERS = 50_000;

    /** Markup takes many times the room of its text. Parsing this much takes about a second. */
    static final int MAX_MARKUP_BYTES = 5 * 1024 * 1024;

    /** What the parsed markup may take of the heap. Five megabytes of a real Word file fit, but not a million empty tags. */
    private static final long MAX_TREE_BYTES = 50_000_000;

    private static final Pattern HTML =
            Pattern.compile("(?i)<(?:!doctype html|html|body|table|div|section|p|h[1-6])[\\s>]");
    private static final Pattern SPREADSHEET = Pattern.compile("\\.(?:csv|xls|xlsx|et)$");
    private static final Pattern BINARY = Pattern.compile("[\\x00-\\x08\\x0e-\\x19]");
    private static final int SNIFFED = 2_000;
    private static final int PDF_MARGIN = 2_048;

    private DocumentReader() {}

    /** Reads an uploaded file. One is read at a time, to bound the memory. */
    public static DocumentText read(String fileName, byte[] bytes) {
        synchronized (MemoryBudget.DECODING) {
            return readAnyFormat(fileName, bytes).withUnknownSignsNamed();
        }
    }

    private static DocumentText readAnyFormat(String fileName, byte[] bytes) {
        String name = fileName.toLowerCase(Locale.ROOT);
        boolean spreadsheet = SPREADSHEET.matcher(name).find();
        if (isPdf(bytes)) {
            // The library would read a file whose download broke off, without the pages that are missing.
            require(
                    holds(Arrays.copyOfRange(bytes, Math.max(0, bytes.length - PDF_MARGIN), bytes.length), "%%EOF"),
                    "document-damaged");
            return ReaderProcess.read(bytes);
        }
        if (startsWith(bytes, "504b")) {
            boolean word = holds(bytes, "word/document") || (name.endsWith(".docx") && !holds(bytes, "xl/workbook"));
            return word ? WordFile.of(bytes) : WorkbookFile.of(bytes);
        }
        if (spreadsheet && !startsWith(bytes, "7b5c727466")) {
            return WorkbookFile.of(bytes);
        }
        if (isOle(bytes)) {
            return ReaderProcess.read(bytes);
        }
        // The signature of RTF.
        require(!startsWith(bytes, "7b5c727466"), "document-old-word");
        require(!startsWith(bytes, "ffd8ff"), "document-scan");
        return readText(name, bytes);
    }

    /** Reads pasted text, which may be HTML or have cells copied from a spreadsheet. */
    public static String read(String text) {
        synchronized (MemoryBudget.DECODING) {
            return Signs.shown(Signs.normalize(isHtml(text) ? readHtml(text) : PlainTextFile.of(text)));
        }
    }

    /** Takes text that was read before and that staff have checked. Its asterisks and bars are no markup. */
    public static String readReviewed(String text) {
        Lines lines = new Lines();
        text.lines().forEach(lines::add);
        return lines.text();
    }

    private static DocumentText readText(String name, byte[] bytes) {
        require(bytes.length <= MAX_MARKUP_BYTES, "document-too-long");
        String text = decode(bytes);
        require(!BINARY.matcher(text).find(), "document-format");
        require(!text.startsWith("MIME-Version:") && !text.contains("<?mso-application"), "document-old-word");
        boolean html = name.endsWith(".html") || name.endsWith(".htm") || isHtml(text);
        return new DocumentText(
                html ? readHtml(text) : PlainTextFile.of(text),
                html && HtmlText.mayHideText(text) ? List.of(Warning.STYLES) : List.of());
    }

    private static boolean isHtml(String text) {
        return HTML.matcher(text).region(0, Math.min(text.length(), SNIFFED)).find();
    }

    /** Refuses markup that has too many tags to be parsed. */
    static void requireFewTags(String markup) {
        require(MarkupSize.estimateBytes(markup) <= MAX_TREE_BYTES, "document-too-long");
    }

    private static String readHtml(String html) {
        requireFewTags(html);
        return HtmlText.of(Jsoup.parse(html).body());
    }

    private static String decode(byte[] bytes) {
        Optional<String> text = startsWith(bytes, "fffe") || startsWith(bytes, "feff")
                ? decode(bytes, StandardCharsets.UTF_16)
                : decode(bytes, StandardCharsets.UTF_8).or(() -> decode(bytes, Charset.forName("GB18030")));
        return text.orElseThrow(() -> new ValidationException("document-format", "file"));
    }

    private static Optional<String> decode(byte[] bytes, Charset charset) {
        try {
            return Optional.of(
                    charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString());
        } catch (CharacterCodingException otherCharset) {
            return Optional.empty();
        }
    }

    /** Readers accept a few bytes before the signature. */
    private static boolean isPdf(byte[] bytes) {
        return !startsWith(bytes, "504b") && holds(Arrays.copyOf(bytes, Math.min(bytes.length, PDF_MARGIN)), "%PDF-");
    }

    /** Word 97 to 2003, WPS and files with a password are OLE containers. */
    static boolean isOle(byte[] bytes) {
        return startsWith(bytes, "d0cf11e0");
    }

    /** The names of a ZIP file's parts are not compressed. */
    private static boolean holds(byte[] bytes, String ascii) {
        return new String(bytes, StandardCharsets.ISO_8859_1).contains(ascii);
    }

    private static boolean startsWith(byte[] bytes, String hex) {
        return HexFormat.of()
                .formatHex(bytes, 0, Math.min(bytes.length, hex.length() / 2))
                .equals(hex);
    }

    static void require(boolean rule, String code) {
        ValidationException.require(rule, code, "");
    }
}
