package io.quorate.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class OpenPartsTest {

    private final List<String> closed = new ArrayList<>();
    private final Error error = new NoSuchMethodError("an old library");

    @Test
    void allPartsCloseWhateverSomeThrow() {
        OpenParts parts = new OpenParts();
        IOException later = new IOException();
        parts.add(() -> closed.add("first"));
        parts.add(() -> {
            throw later;
        });
        parts.add(() -> {
            throw error;
        });
        parts.add(() -> {
            throw error;
        });

        assertThatThrownBy(parts::close).isSameAs(error).hasSuppressedException(later);

        assertThat(closed).containsExactly("first");
    }

    @Test
    void aFailedOpeningKeepsItsOwnFailure() {
        RuntimeException failure = new IllegalStateException();

        assertThatThrownBy(() -> OpenParts.open(parts -> {
                    parts.add(() -> closed.add("first"));
                    parts.add(() -> {
                        throw error;
                    });
                    throw failure;
                }))
                .isSameAs(failure);

        assertThat(closed).containsExactly("first");
    }
}
