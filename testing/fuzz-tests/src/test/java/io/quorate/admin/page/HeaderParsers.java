package io.quorate.admin.page;

import io.quorate.admin.wire.CallFailure;
import io.quorate.admin.wire.Headers;
import io.quorate.admin.wire.Recipient;
import io.quorate.fuzz.Parser;
import io.quorate.fuzz.Parts;
import java.util.List;
import java.util.Optional;

/** The headers and the query of an operator's request. */
public final class HeaderParsers {

    private HeaderParsers() {}

    /** The input stands for each of them. */
    public static Parser headers() {
        return Parser.of(() -> Parts.texts("Bearer ann.secret", "Basic YTpi", "a=1&since=5"), input -> {
            String text = input.toUtf8();
            return List.of(
                    HttpToken.in(text), Headers.token(text), new Request("GET", "/", text, "", null).number("since"));
        });
    }

    public static Parser recipients() {
        return Parser.of(() -> Parts.texts("7"), input -> Recipient.in(name -> Optional.of(input.toUtf8())))
                .refusingWith(CallFailure.class);
    }
}
