package org.bandeng.interpreter.llm;

import java.util.Map;

/** A preset for a kind of service. Current models think before they answer, and each service has its own switch for that. */
enum Provider {
    // api-docs.deepseek.com/guides/thinking_mode
    DEEPSEEK("https://api.deepseek.com", "deepseek-flash"),
    // help.aliyun.com/en/model-studio/deep-thinking
    QWEN("https://dashscope.aliyuncs.com/compatible-mode/v1", "qwen-plus"),
    // ollama/ollama, openai/openai.go
    OLLAMA("http://localhost:11434/v1", ""),
    // ggml-org/llama.cpp, tools/server/README.md. Its own default port, 8080, is this program's.
    LLAMA_CPP("http://localhost:8081/v1", ""),
    // docs.vllm.ai/en/stable/features/reasoning_outputs
    VLLM("http://localhost:8000/v1", ""),
    /** Gets no switch, because some gateways refuse fields that they do not know. */
    OTHER("", "");

    private final String url;
    private final String model;

    Provider(String url, String model) {
        this.url = url;
        this.model = model;
    }

    /** Recognizes a service by its address, for offices that have set only that. */
    static Provider at(String url) {
        if (url.contains("//api.deepseek.com")) {
            return DEEPSEEK;
        }
        if (url.contains("//dashscope") || url.contains(".maas.aliyuncs.com/")) {
            return QWEN;
        }
        return url.contains(":11434/") ? OLLAMA : OTHER;
    }

    String url() {
        return url;
    }

    String model() {
        return model;
    }

    /** Returns the request fields that switch thinking off. */
    Map<String, Object> withoutThinking() {
        return switch (this) {
            case DEEPSEEK -> Map.of("thinking", Map.of("type", "disabled"));
            case QWEN -> Map.of("enable_thinking", false);
            case OLLAMA -> Map.of("reasoning_effort", "none");
            case LLAMA_CPP, VLLM -> Map.of("chat_template_kwargs", Map.of("enable_thinking", false));
            case OTHER -> Map.of();
        };
    }

    /** These servers need a warm-up, and they can hold the model to a JSON schema. */
    boolean isSelfHosted() {
        return this == OLLAMA || this == LLAMA_CPP || this == VLLM;
    }
}
