package io.quorate.kv.lua.compiler;

import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;

/** The kinds of tokens. */
enum Token {
    AND("and"),
    BREAK("break"),
    DO("do"),
    ELSE("else"),
    ELSEIF("elseif"),
    END("end"),
    FALSE("false"),
    FOR("for"),
    FUNCTION("function"),
    IF("if"),
    IN("in"),
    LOCAL("local"),
    NIL("nil"),
    NOT("not"),
    OR("or"),
    REPEAT("repeat"),
    RETURN("return"),
    THEN("then"),
    TRUE("true"),
    UNTIL("until"),
    WHILE("while"),
    PLUS("+"),
    MINUS("-"),
    STAR("*"),
    SLASH("/"),
    PERCENT("%"),
    CARET("^"),
    HASH("#"),
    EQUAL("=="),
    NOT_EQUAL("~="),
    LESS_OR_EQUAL("<="),
    GREATER_OR_EQUAL(">="),
    LESS("<"),
    GREATER(">"),
    ASSIGN("="),
    OPEN_PAREN("("),
    CLOSE_PAREN(")"),
    OPEN_BRACE("{"),
    CLOSE_BRACE("}"),
    OPEN_BRACKET("["),
    CLOSE_BRACKET("]"),
    SEMICOLON(";"),
    COLON(":"),
    COMMA(","),
    DOT("."),
    TWO_DOTS(".."),
    THREE_DOTS("..."),
    NAME("<name>"),
    NUMBER("<number>"),
    STRING("<string>"),
    UNKNOWN("<unknown>"),
    END_OF_TEXT("<eof>");

    private static final Map<String, Token> BY_TEXT =
            Arrays.stream(values()).collect(Collectors.toMap(token -> token.text, token -> token));

    final String text;

    Token(String text) {
        this.text = text;
    }

    /** The keyword or symbol with this text. */
    static Token of(String text, Token otherwise) {
        return BY_TEXT.getOrDefault(text, otherwise);
    }
}
