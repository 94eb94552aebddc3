package org.bandeng.studio;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.bandeng.support.Clerk;
import org.bandeng.support.Staff;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.Test;

/** The editor's main path, without a browser. {@link DialogsTourIT} has the others. */
class ScriptEditorIT {

    private static final String EDITOR = "/inbox/dialogs/lighting.yaml";

    @Test
    void aResidentHearsThePublishedQuestion() throws Exception {
        TestProgram program = TestEnvironment.program();
        Clerk admin = new Clerk(program);
        admin.logIn("admin", Staff.PASSWORD);
        Document editor = Jsoup.parse(admin.get(EDITOR).body());
        String draft = editor.expectFirst("#text").wholeText().replace("是几号楼几单元，还是小区哪个位置？", "灯在哪里？");

        assertThat(admin.submit(editor, EDITOR, Map.of("text", draft)).headers().firstValue("location"))
                .hasValue(EDITOR + "?said=published");

        assertThat(TestResident.of(program).says("报修灯")).contains("灯在哪里？");
    }
}
