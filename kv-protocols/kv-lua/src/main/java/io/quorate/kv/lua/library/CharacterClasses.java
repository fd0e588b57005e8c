package io.quorate.kv.lua.library;

import io.quorate.kv.lua.value.NumberParser;

/** The classes of characters in patterns, such as {@code %d} and {@code [a-f]}, for ASCII. */
final class CharacterClasses {

    private CharacterClasses() {}

    /** Whether {@code c} matches the class that is written as {@code %} followed by {@code escape}. */
    static boolean matchesEscape(char c, char escape) {
        boolean isComplement = isBetween(escape, 'A', 'Z');
        boolean isMember;
        switch (isComplement ? escape | 0x20 : escape) {
            case 'a' -> isMember = isBetween(c | 0x20, 'a', 'z');
            case 'c' -> isMember = c < ' ' || c == 127;
            case 'd' -> isMember = isBetween(c, '0', '9');
            case 'l' -> isMember = isBetween(c, 'a', 'z');
            case 'p' -> isMember = isBetween(c, '!', '~') && NumberParser.digit(c, 36) < 0;
            case 's' -> isMember = NumberParser.isSpace(c);
            case 'u' -> isMember = isBetween(c, 'A', 'Z');
            case 'w' -> isMember = NumberParser.digit(c, 36) >= 0;
            case 'x' -> isMember = NumberParser.digit(c, 16) >= 0;
            case 'z' -> isMember = c == 0;
            default -> {
                return c == escape;
            }
        }
        return isMember != isComplement;
    }

    /** Whether {@code c} matches the set whose brackets are at {@code open} and {@code close} in the pattern. */
    static boolean matchesSet(char c, String pattern, int open, int close) {
        boolean isComplement = pattern.charAt(open + 1) == '^';
        boolean isMember = false;
        int at = open + (isComplement ? 2 : 1);
        while (at < close && !isMember) {
            char first = pattern.charAt(at);
            if (first == '%') {
                isMember = matchesEscape(c, pattern.charAt(at + 1));
                at += 2;
            } else if (at + 2 < close && pattern.charAt(at + 1) == '-') {
                isMember = isBetween(c, first, pattern.charAt(at + 2));
                at += 3;
            } else {
                isMember = c == first;
                at++;
            }
        }
        return isMember != isComplement;
    }

    private static boolean isBetween(int c, char first, char last) {
        return c >= first && c <= last;
    }
}
