package org.bandeng.studio;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoryWriterTest {

    @TempDir
    Path folder;

    @Test
    void aHandWrittenStoryIsWrittenBackUnchanged() throws IOException {
        String yaml = """
    stories:
      - case: 晚上报修
        now: 2026-11-24T20:00
        home: 幸福里3号楼
        outcome:
          ticket.number: "1024"
        turns:
          - resident: 灯坏了
            bot:
              - |-
                哪盏灯？
                1. 楼道灯
          - after: 90m
            bot: []
          - picture: true
            bot: []
          - position: 东门
            opens:
              summary: 灯坏了
            does: [urge]
            bot:
              - 登记好了。
    """;
        Story story = read(yaml);
        assertThat(StoryWriter.toYaml(List.of(story), List.of(story.turns()))).isEqualTo(yaml);
    }

    @ParameterizedTest
    @ValueSource(strings = {"007", "No", "null", "[微笑]", "地点: 东门", "东门 #3", "他说\"好\"", "3\\2", "- 灯", "1. 灯\n2. 门"})
    void textThatLooksLikeYamlSurvivesSaving(String text) throws IOException {
        Story story = read("stories: [{ case: 报修, turns: [resident: 灯] }]");
        var turn = new Story.Turn(1, text, false, null, null, List.of(text), List.of(), null);
        Story.Turn saved = read(StoryWriter.toYaml(List.of(story), List.of(List.of(turn))))
                .turns()
                .get(0);
        assertThat(saved.words()).isEqualTo(text);
        assertThat(saved.bot()).containsExactly(text);
    }

    private Story read(String yaml) throws IOException {
        Files.writeString(folder.resolve("lamp.test.yaml"), yaml);
        return StoryFile.readAll(folder).get(0);
    }
}
