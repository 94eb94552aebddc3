package org.bandeng.directory.importer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.bandeng.directory.importer.DirectoryImportService.NamedFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class DirectoryCommandsTest {

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @TempDir
    private Path folder;

    @Test
    void printsPlacesBeforePeople() throws IOException {
        assertThat(check("姓名,职务,负责楼栋\n王芳,红管家,7栋", "小区,楼号,户数\n梦园,7,48")).isZero();

        assertThat(out.toString(UTF_8)).isEqualTo("""
                compound,building,unit,spot,aliases,office,position,grid,community
                梦园,7号楼,,,,,,,
                name,role,scope,rank,duty,code,phone,employer
                王芳,红管家,梦园7号楼,1,,,,
                """);
        assertThat(err.toString(UTF_8)).contains("warning: 1.csv: column 户数: left out");
    }

    @Test
    void peopleAloneAreSpeltOutUnchecked() throws IOException {
        assertThat(check("姓名,职务,负责楼栋\n王芳,红管家,梦园1、2栋")).isZero();

        assertThat(out.toString(UTF_8)).contains("王芳,红管家,梦园1号楼,", "王芳,红管家,梦园2号楼,");
        assertThat(err.toString(UTF_8)).contains("not checked");
    }

    @Test
    void aRefusedFilePrintsNoRows() throws IOException {
        assertThat(check("小区,楼号,单元\n梦园,,2")).isEqualTo(1);

        assertThat(out.toString(UTF_8)).isEmpty();
        assertThat(err.toString(UTF_8)).contains("error: 0.csv: row 2: column 单元: \"2\" needs a building");
    }

    @Test
    void anExportIsPrintedAsItIs() throws IOException {
        List<NamedFile> town = DemoTown.files();

        assertThat(check(town.get(0).text(), town.get(1).text())).isZero();

        assertThat(out.toString(UTF_8))
                .isEqualTo(town.get(0).text() + town.get(1).text());
        assertThat(err.toString(UTF_8)).isEmpty();
    }

    private int check(String... texts) throws IOException {
        List<String> arguments = new ArrayList<>(List.of("check"));
        for (int i = 0; i < texts.length; i++) {
            arguments.add(
                    Files.writeString(folder.resolve(i + ".csv"), texts[i]).toString());
        }
        DirectoryCommands commands = new DirectoryCommands(
                new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8), () -> Readings.ROLES);
        return new CommandLine(commands).execute(arguments.toArray(String[]::new));
    }
}
