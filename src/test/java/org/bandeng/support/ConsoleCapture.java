package org.bandeng.support;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/** Gives a test what is printed while it runs. Spring's own extension cannot serve two tests at a time. */
public final class ConsoleCapture implements BeforeEachCallback, ParameterResolver {

    private static final ExtensionContext.Namespace NAMESPACE = ExtensionContext.Namespace.create(ConsoleCapture.class);
    private static final Set<Output> OPEN = ConcurrentHashMap.newKeySet();
    private static final InheritableThreadLocal<Output> OF_THREAD = new InheritableThreadLocal<>();

    static {
        System.setOut(copying(System.out));
        System.setErr(copying(System.err));
    }

    /** What was printed since a test began. */
    public static final class Output implements AutoCloseable {

        private final ByteArrayOutputStream all = new ByteArrayOutputStream();
        private final ByteArrayOutputStream own = new ByteArrayOutputStream();

        /** Returns the output of every thread, so also that of other tests. */
        public String all() {
            return all.toString(Charset.defaultCharset());
        }

        /** Returns the output of the test's thread and of the threads that it has started. */
        public String own() {
            return own.toString(Charset.defaultCharset());
        }

        @Override
        public void close() {
            OPEN.remove(this);
        }
    }

    private static PrintStream copying(PrintStream console) {
        return new PrintStream(new OutputStream() {
            @Override
            public void write(int single) {
                write(new byte[] {(byte) single}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int from, int length) {
                console.write(bytes, from, length);
                for (Output output : OPEN) {
                    output.all.write(bytes, from, length);
                    if (output.equals(OF_THREAD.get())) {
                        output.own.write(bytes, from, length);
                    }
                }
            }

            @Override
            public void flush() {
                console.flush();
            }
        });
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        Output output = new Output();
        context.getStore(NAMESPACE).put(Output.class, output);
        OF_THREAD.set(output);
        OPEN.add(output);
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == Output.class;
    }

    @Override
    public Output resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return context.getStore(NAMESPACE).get(Output.class, Output.class);
    }
}
