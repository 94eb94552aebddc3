package org.bandeng.support;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/** A TCP proxy that can simulate a network outage. */
public final class DisconnectableProxy implements AutoCloseable {

    private final int target;
    private final ServerSocket entry;
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final ExecutorService threads = Executors.newCachedThreadPool(task -> {
        Thread thread = new Thread(task, "cable");
        thread.setDaemon(true);
        return thread;
    });
    private final AtomicInteger requests = new AtomicInteger();
    private volatile boolean out;
    private volatile int lostAnswer = -1;

    /** Starts a proxy for the application. */
    public DisconnectableProxy(TestProgram program) {
        this(program.port());
    }

    /** Starts a proxy for another local server, such as a store. */
    public DisconnectableProxy(int target) {
        this.target = target;
        try {
            this.entry = new ServerSocket(0, 100, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        threads.execute(this::accept);
    }

    public int port() {
        return entry.getLocalPort();
    }

    /** Returns the URL of the proxy. */
    public String address() {
        return "http://localhost:" + entry.getLocalPort();
    }

    /** Closes all open connections and rejects new ones. */
    public void pullOut() {
        out = true;
        sockets.forEach(DisconnectableProxy::close);
        sockets.clear();
    }

    /** Counts how often a client has begun to send after an answer. */
    public int roundTrips() {
        return requests.get();
    }

    /** Closes the connection in place of an answer. 1 is the answer of the next round trip. */
    public void loseAnswer(int trip) {
        lostAnswer = requests.get() + trip;
    }

    public void putIn() {
        out = false;
    }

    private void accept() {
        while (!entry.isClosed()) {
            try {
                Socket browser = entry.accept();
                if (out) {
                    close(browser);
                } else {
                    connect(browser, new Socket(InetAddress.getLoopbackAddress(), target));
                }
            } catch (IOException e) {
                // The proxy is closed or the application is down. The browser retries.
            }
        }
    }

    private void connect(Socket browser, Socket program) {
        sockets.add(browser);
        sockets.add(program);
        if (out) {
            pullOut();
            return;
        }
        AtomicBoolean asking = new AtomicBoolean();
        threads.execute(() -> carry(browser, program, () -> requests.addAndGet(asking.getAndSet(true) ? 0 : 1)));
        threads.execute(() -> carry(program, browser, () -> {
            if (asking.getAndSet(false) && requests.get() == lostAnswer) {
                close(browser);
            }
        }));
    }

    private static void carry(Socket from, Socket to, Runnable onData) {
        try {
            byte[] buffer = new byte[65_536];
            for (int read = from.getInputStream().read(buffer);
                    read >= 0;
                    read = from.getInputStream().read(buffer)) {
                onData.run();
                to.getOutputStream().write(buffer, 0, read);
            }
        } catch (IOException e) {
            // One side closed the connection.
        } finally {
            close(from);
            close(to);
        }
    }

    private static void close(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        pullOut();
        try {
            entry.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        threads.shutdownNow();
    }
}
