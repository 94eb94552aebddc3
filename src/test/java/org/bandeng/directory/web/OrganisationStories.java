package org.bandeng.directory.web;

import java.util.List;
import java.util.stream.Stream;
import org.bandeng.TownStories;
import org.bandeng.community.DirectoryCache;
import org.bandeng.directory.importer.DirectoryImportService;

/** Stories on the page of organisations. They begin with one estate, which the demo's company manages. */
abstract class OrganisationStories extends TownStories {

    static final String PAGE = "/inbox/organisations";
    static final String DEMO = "幸福里物业服务中心";

    String add(String name, String kind) throws Exception {
        sends(PAGE, "", "id=", "name=" + name, "kind=" + kind);
        return organisation(name);
    }

    static String organisation(String name) {
        return program.value("select id from organisation where name = '%s'".formatted(name))
                .toString();
    }

    static String estate(String name) {
        return "estate=" + program.value("select id from place where name = '%s'".formatted(name));
    }

    String employs(String employer, String... people) throws Exception {
        return tries(
                PAGE,
                "/employer",
                Stream.concat(
                                Stream.of("employer=" + employer),
                                Stream.of(people).map(name -> "people=" + staffId(name)))
                        .toArray(String[]::new));
    }

    static void imports(String places, String people) {
        program.bean(DirectoryImportService.class)
                .importFiles(List.of(
                        new DirectoryImportService.NamedFile("places.csv", places),
                        new DirectoryImportService.NamedFile("people.csv", people)))
                .block();
    }

    /** Makes a state that only an update or another feature would leave. */
    static void given(String statement) {
        program.rows(statement + " returning id");
        program.bean(DirectoryCache.class).changed(DirectoryCache.Part.PLACES).block();
    }

    static List<Object> column(String query) {
        return program.rows(query).stream()
                .<Object>flatMap(row -> row.values().stream())
                .toList();
    }
}
