package org.bandeng.media.speech;

import org.springframework.web.reactive.function.client.WebClient;

/** The services whose protocol is known. */
enum SpeechProvider {
    QWEN("https://dashscope.aliyuncs.com/compatible-mode/v1", "qwen3-asr-flash"),
    // FunASR's default model reads no AMR.
    FUNASR("http://localhost:8000/v1", "sensevoice"),
    // Its own default port, 8080, is this program's.
    WHISPER("http://localhost:8082/v1", "whisper-1");

    /** Whisper reads the last 224 tokens of a prompt, and a Chinese character takes one or two. */
    private static final int WHISPER_HINT_LENGTH = 120;

    private final String url;
    private final String model;

    SpeechProvider(String url, String model) {
        this.url = url;
        this.model = model;
    }

    String url() {
        return url;
    }

    String model() {
        return model;
    }

    SpeechRecognizer recognizer(SpeechProperties properties, WebClient.Builder builder) {
        WebClient http = builder.baseUrl(properties.url())
                .defaultHeaders(headers -> {
                    if (!properties.apiKey().isBlank()) {
                        headers.setBearerAuth(properties.apiKey().strip());
                    }
                })
                .build();
        return switch (this) {
            case QWEN -> new QwenRecognizer(http, properties.modelOr(model));
            // This route takes no hints.
            case FUNASR -> new MultipartRecognizer(http, properties.modelOr(model), 0);
            case WHISPER -> new MultipartRecognizer(http, properties.modelOr(model), WHISPER_HINT_LENGTH);
        };
    }
}
