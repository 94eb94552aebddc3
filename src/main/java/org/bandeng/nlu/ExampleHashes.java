package org.bandeng.nlu;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;

/** The examples of one label as sorted hash codes. By them, retraining finds what has changed. */
final class ExampleHashes {

    static final ExampleHashes NONE = of(List.of());

    private final int[] hashes;

    private ExampleHashes(int[] hashes) {
        this.hashes = hashes;
    }

    static ExampleHashes of(List<String> examples) {
        return new ExampleHashes(
                examples.stream().mapToInt(String::hashCode).sorted().toArray());
    }

    boolean contains(String example) {
        return Arrays.binarySearch(hashes, example.hashCode()) >= 0;
    }

    /** Whether these are the same examples, in any order. */
    boolean matches(List<String> examples) {
        return Arrays.equals(hashes, of(examples).hashes);
    }

    void write(DataOutputStream out) throws IOException {
        out.writeInt(hashes.length);
        for (int hash : hashes) {
            out.writeInt(hash);
        }
    }

    static ExampleHashes read(DataInputStream in) throws IOException {
        int[] hashes = new int[in.readInt()];
        for (int i = 0; i < hashes.length; i++) {
            hashes[i] = in.readInt();
        }
        return new ExampleHashes(hashes);
    }
}
