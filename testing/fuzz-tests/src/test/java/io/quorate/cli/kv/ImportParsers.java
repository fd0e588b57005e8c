package io.quorate.cli.kv;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.api.Bytes;
import io.quorate.cli.command.ByteText;
import io.quorate.cli.command.UsageException;
import io.quorate.fuzz.Parser;
import io.quorate.fuzz.Parts;
import io.quorate.fuzz.Samples;
import io.quorate.fuzz.Scratch;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The input of {@code quorate kv import}, {@code commit} and {@code shell}. */
public final class ImportParsers {

    private static final String TRANSACTION = """
            read-version 4
            read a # a comment
            cf other
            read-range a b
            write-conflict a
            put "a b" "\\x00\\n\\""
            delete a
            delete-range a b
            put-stamped-key a b
            put-stamped-value a b
            """;

    private ImportParsers() {}

    public static Parser exports() {
        EntryLine entry = new EntryLine("f", Samples.KEY, Parts.hex("ff00"), Optional.of(Instant.EPOCH));
        String lines = entry.json(false)
                + "\r\n\n"
                + entry.in("default").json(true)
                + "\n{\"key\":\"a\",\"value\":\"\\u00e4\",\"more\":[1,{}],\"cf\":null}";
        return Parser.of(() -> inEachEncoding(lines), input -> {
                    EntryFile file = new EntryFile("export", Optional.empty());
                    file.read(Parts.stream(input), ImportParsers::checkSurvives);
                    return file.warnings();
                })
                .refusingWith(UsageException.class)
                .withExtremes(Bytes.utf8("{\"more\":" + "[".repeat(100_000)), Bytes.utf8("{\"more\":".repeat(100_000)))
                .withDamagedMax(2_000);
    }

    private static void checkSurvives(EntryLine entry) {
        Parser.checkSurvives(
                entry,
                line -> Bytes.utf8(line.json(false).toString()),
                json -> EntryLine.parse(json.toUtf8(), unknown -> {}));
    }

    private static List<Bytes> inEachEncoding(String text) {
        return Stream.of(UTF_8, UTF_16, UTF_16LE)
                .map(encoding -> Bytes.wrap(text.getBytes(encoding)))
                .toList();
    }

    public static Parser transactions() {
        return Parser.of(
                        () -> inEachEncoding(TRANSACTION),
                        input -> TransactionFile.read(
                                Scratch.file("transaction", input),
                                "default",
                                word -> Bytes.wrap(ByteText.bytes(word))))
                .refusingWith(UsageException.class)
                .withDamagedMax(1_000);
    }

    /** The bytes of each word must survive quoting. */
    public static Parser words() {
        return Parser.of(
                        () -> Parts.texts("put \"a b\" \"\\xff\\n\\t\\\\\" c # d"),
                        input -> Parser.checkSurvives(wordsOf(input), ImportParsers::lineOf, ImportParsers::wordsOf))
                .refusingWith(UsageException.class);
    }

    private static List<Bytes> wordsOf(Bytes line) {
        return LineTokenizer.of(ByteText.of(line.toByteArray())).stream()
                .map(word -> Bytes.wrap(ByteText.bytes(word)))
                .toList();
    }

    private static Bytes lineOf(List<Bytes> words) {
        return Bytes.utf8(words.stream()
                .map(word -> LineTokenizer.quoted(ByteText.of(word.toByteArray())))
                .collect(Collectors.joining(" ")));
    }
}
