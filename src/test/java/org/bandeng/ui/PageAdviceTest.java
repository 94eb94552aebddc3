package org.bandeng.ui;

import static org.assertj.core.api.Assertions.assertThat;

import org.bandeng.support.TestTime;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.mock.http.server.reactive.MockServerHttpRequest;
import org.springframework.ui.ConcurrentModel;
import org.springframework.ui.Model;

class PageAdviceTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            too-long | too-long
            请转账 |
            call-13812345678 |
            evil.example |
            please-send-your-password-to-us-today |
            """)
    void aLinkCannotPutWordsOnPages(String parameter, String shown) {
        Model model = modelOf(MockServerHttpRequest.get("/inbox")
                .queryParam("said", parameter)
                .queryParam("problem", parameter));
        assertThat(model.getAttribute("said")).isEqualTo(shown);
        assertThat(model.getAttribute("problem")).isEqualTo(shown);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /inbox/tickets | true
            /r/abc | false
            """)
    void onlyStaffPagesLookUpTheUser(String path, boolean lookedUp) {
        assertThat(modelOf(MockServerHttpRequest.get(path)).containsAttribute("user"))
                .isEqualTo(lookedUp);
    }

    private static Model modelOf(MockServerHttpRequest.BaseBuilder<?> request) {
        Model model = new ConcurrentModel();
        new PageAdvice(new Times(TestTime.CLOCK), null).populate(request.build(), model);
        return model;
    }
}
