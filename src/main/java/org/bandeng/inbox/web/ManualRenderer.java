package org.bandeng.inbox.web;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.springframework.core.io.ClassPathResource;

/**
 * Renders the office's chapters of {@code docs/zh}, which the build copies into the jar, as one page each. The
 * Markdown is trusted: its HTML is not sanitized.
 */
final class ManualRenderer {

    private static final List<String> FILES = List.of("daily.md", "community.md", "import.md", "bot.md");

    /** The Markdown gives a page's address behind its name. In the inbox the name itself can be the link. */
    private static final Pattern NAMED_PAGE = Pattern.compile("“([^”]+)”（`(/inbox[a-z/-]*)`）");

    private static final Pattern ADDRESS = Pattern.compile("`(/inbox[a-z/-]*)`");

    private static final int PNG_WIDTH_OFFSET = 16;
    private static final int PNG_HEIGHT_OFFSET = 20;

    private ManualRenderer() {}

    static List<ManualChapter> renderAll() throws IOException {
        List<ManualChapter> chapters = new ArrayList<>();
        for (String file : FILES) {
            chapters.add(
                    render(file, new ClassPathResource("manual/" + file).getContentAsString(StandardCharsets.UTF_8)));
        }
        return List.copyOf(chapters);
    }

    static ManualChapter render(String file, String markdown) throws IOException {
        Element body = parse(ADDRESS.matcher(NAMED_PAGE.matcher(markdown).replaceAll("“[$1]($2)”"))
                .replaceAll("[打开]($1)"));
        anchorHeadings(file, body);
        moveNamedAnchors(file, body);
        body.select("a[href]").forEach(link -> rewriteLink(file, link));
        for (Element picture : body.select("img")) {
            rewritePicture(picture);
        }
        List<ManualChapter.Section> sections = wrapSections(body);
        return new ManualChapter(nameOf(file), body.expectFirst("h1").text(), sections, body.html());
    }

    private static String nameOf(String file) {
        return file.replaceFirst("\\.md.*", "");
    }

    private static Element parse(String markdown) {
        List<Extension> tables = List.of(TablesExtension.create());
        Parser parser = Parser.builder().extensions(tables).build();
        HtmlRenderer renderer = HtmlRenderer.builder().extensions(tables).build();
        Document document = Jsoup.parseBodyFragment(renderer.render(parser.parse(markdown)));
        document.outputSettings().prettyPrint(false);
        return document.body();
    }

    /** Gives each heading the anchor that GitHub gives it, after the file's name, because the table of contents has those of all chapters. */
    private static void anchorHeadings(String file, Element body) {
        Map<String, Integer> counts = new HashMap<>();
        for (Element heading : body.select("h1, h2, h3, h4, h5")) {
            String slug = heading.text()
                    .toLowerCase(Locale.ROOT)
                    .replaceAll("[^\\p{L}\\p{Nd}_ -]", "")
                    .replace(' ', '-');
            int earlier = counts.merge(slug, 1, Integer::sum) - 1;
            heading.id(file + "-" + slug + (earlier == 0 ? "" : "-" + earlier));
        }
    }

    /** Points a link to its chapter and section. A link to anything but these chapters and the inbox becomes plain text. */
    private static void rewriteLink(String file, Element link) {
        String href = link.attr("href");
        String target = href.startsWith("#") ? file + href : href;
        if (FILES.stream().anyMatch(target::startsWith)) {
            link.attr(
                    "href",
                    "/inbox/manual/" + nameOf(target) + (target.contains("#") ? "#" + target.replace('#', '-') : ""));
        } else if (!href.startsWith("/inbox")) {
            link.unwrap();
        }
    }

    /** Also sets the size, so that a picture which loads late does not push the reader's section away. */
    private static void rewritePicture(Element picture) throws IOException {
        String address = picture.attr("src").replace("images/", "/assets/");
        ByteBuffer png = ByteBuffer.wrap(new ClassPathResource("static" + address).getContentAsByteArray());
        picture.attr("src", address)
                .attr("width", String.valueOf(png.getInt(PNG_WIDTH_OFFSET)))
                .attr("height", String.valueOf(png.getInt(PNG_HEIGHT_OFFSET)))
                .attr("loading", "lazy");
    }

    /** Moves each named anchor into the heading below it: once as it is, for help links, and once for the chapters' links. */
    private static void moveNamedAnchors(String file, Element body) {
        for (Element paragraph : body.select("p:has(a[id])")) {
            String name = paragraph.child(0).id();
            Element heading = Objects.requireNonNull(paragraph.nextElementSibling(), name);
            heading.prependChild(anchor(name)).prependChild(anchor(file + "-" + name));
            paragraph.remove();
        }
    }

    private static List<ManualChapter.Section> wrapSections(Element body) {
        List<ManualChapter.Section> sections = new ArrayList<>();
        Element parent = body;
        for (Element block : body.children()) {
            if (block.is("h2")) {
                parent = body.appendElement("section").addClass("card");
                sections.add(new ManualChapter.Section(
                        block.id(), block.text(), block.children().eachAttr("id")));
            }
            parent.appendChild(block);
        }
        return List.copyOf(sections);
    }

    private static Element anchor(String id) {
        return new Element("span").id(id);
    }
}
