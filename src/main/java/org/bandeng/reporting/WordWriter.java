package org.bandeng.reporting;

import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.media.MediaService;
import org.bandeng.media.PictureScaler;
import org.springframework.stereotype.Component;
import org.thymeleaf.ITemplateEngine;
import org.thymeleaf.context.Context;
import org.thymeleaf.spring6.SpringTemplateEngine;
import org.thymeleaf.templatemode.TemplateMode;
import org.thymeleaf.templateresolver.ClassLoaderTemplateResolver;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * Writes a report as a Word file (ECMA-376): a zip of the XML templates in {@code word/}, and the photos. Word draws the charts,
 * so the server needs no fonts.
 */
@Component
@RequiredArgsConstructor
@Slf4j
public class WordWriter {

    /** A photo is printed 7.2 cm wide, where more pixels would only make the file larger. */
    private static final int PHOTO_PIXELS = 900;

    /** Several reports may be written while a new photo is stored. */
    private static final double MEMORY_SHARE = 0.25;

    /** The room for a photo in English Metric Units, of which 360,000 make a centimetre. */
    private static final double PHOTO_WIDTH = 2_592_000;

    private static final double PHOTO_HEIGHT = 1_944_000;

    /** Each part that a file has once, with its template. */
    private static final List<Map.Entry<String, String>> PARTS = List.of(
            Map.entry("[Content_Types].xml", "content-types"),
            Map.entry("_rels/.rels", "package-relationships"),
            Map.entry("word/document.xml", "document"),
            Map.entry("word/_rels/document.xml.rels", "document-relationships"),
            Map.entry("word/styles.xml", "styles"),
            Map.entry("word/settings.xml", "settings"),
            Map.entry("word/footer.xml", "footer"));

    private final MediaService media;
    private final ITemplateEngine templates = templateEngine();

    /** A photo with its printed size in English Metric Units. */
    @SuppressWarnings("ArrayRecordComponent") // It is never compared.
    record Picture(long mediaId, byte[] jpeg, long width, long height) {}

    /** Returns the file's bytes. A photo that is gone or unreadable leaves an empty frame. */
    public Mono<byte[]> write(WorkReport report, Locale locale) {
        return Flux.fromIterable(report.all(Block.Case.class))
                .flatMapIterable(Block.Case::photos)
                .concatMap(photo -> picture(photo.mediaId()))
                .collectMap(Picture::mediaId)
                .flatMap(pictures -> Mono.fromCallable(() -> zip(report, pictures, locale))
                        .subscribeOn(Schedulers.boundedElastic()));
    }

    private Mono<Picture> picture(long id) {
        return media.load(id)
                .flatMap(file ->
                        Mono.fromCallable(() -> scaled(id, file.bytes())).subscribeOn(Schedulers.boundedElastic()))
                .onErrorResume(IOException.class, unreadable -> {
                    log.warn("Medium {} is left out of a report: {}", id, unreadable.getMessage());
                    return Mono.empty();
                });
    }

    /** Encoding it anew also drops the position that a photo of an earlier release may carry. */
    private static Picture scaled(long id, byte[] bytes) throws IOException {
        BufferedImage image = new PictureScaler(PHOTO_PIXELS, MEMORY_SHARE).read(bytes);
        double scale = Math.min(PHOTO_WIDTH / image.getWidth(), PHOTO_HEIGHT / image.getHeight());
        return new Picture(
                id,
                PictureScaler.jpeg(image),
                Math.round(image.getWidth() * scale),
                Math.round(image.getHeight() * scale));
    }

    private byte[] zip(WorkReport report, Map<Long, Picture> pictures, Locale locale) throws IOException {
        List<Block.Chart> charts = report.all(Block.Chart.class);
        Context context = new Context(locale, Map.of("report", report, "charts", charts, "pictures", pictures));
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(file)) {
            for (Map.Entry<String, String> part : PARTS) {
                add(zip, part.getKey(), render(part.getValue(), context));
            }
            for (int i = 0; i < charts.size(); i++) {
                context.setVariable("chart", charts.get(i));
                add(zip, "word/charts/chart" + i + ".xml", render("chart", context));
            }
            for (Picture picture : pictures.values()) {
                add(zip, "word/media/photo" + picture.mediaId() + ".jpg", picture.jpeg());
            }
        }
        return file.toByteArray();
    }

    private byte[] render(String template, Context context) {
        return templates.process(template, context).getBytes(StandardCharsets.UTF_8);
    }

    private static void add(ZipOutputStream zip, String name, byte[] content) throws IOException {
        zip.putNextEntry(new ZipEntry(name));
        zip.write(content);
        zip.closeEntry();
    }

    /** In XML mode, {@code th:text} escapes markup and drops the characters that XML forbids. */
    private static ITemplateEngine templateEngine() {
        ClassLoaderTemplateResolver resolver = new ClassLoaderTemplateResolver(WordWriter.class.getClassLoader());
        resolver.setPrefix("word/");
        resolver.setSuffix(".xml");
        resolver.setTemplateMode(TemplateMode.XML);
        resolver.setCharacterEncoding(StandardCharsets.UTF_8.name());
        SpringTemplateEngine engine = new SpringTemplateEngine();
        engine.setTemplateResolver(resolver);
        return engine;
    }
}
