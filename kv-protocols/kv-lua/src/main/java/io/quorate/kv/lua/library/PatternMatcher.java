package io.quorate.kv.lua.library;

import io.quorate.kv.lua.value.LuaError;
import io.quorate.kv.lua.value.ScriptBudget;
import java.util.Arrays;

/**
 * Matches a Lua pattern against a text by backtracking. Each attempt is charged to the budget, and each backtracking
 * point counts as one level of recursion.
 */
final class PatternMatcher {

    private static final int NO_MATCH = -1;

    private static final int CAPTURES_MAX = 32;

    /** Special values for the end of a capture: the capture is not closed yet, or it is a position capture. */
    private static final int OPEN = -1;

    private static final int POSITION = -2;

    private final String text;
    private final String pattern;
    private final ScriptBudget budget;
    private final int[] captureStarts = new int[CAPTURES_MAX];
    private final int[] captureEnds = new int[CAPTURES_MAX];

    /** In Lua 5.1, a zero byte ends a pattern. */
    private final int patternEnd;

    private int captures;
    private int matchStart;
    private int matchEnd;

    PatternMatcher(String text, String pattern, ScriptBudget budget) {
        budget.step(CAPTURES_MAX);
        budget.stepOver(pattern.length());
        this.text = text;
        this.pattern = pattern;
        this.budget = budget;
        int zero = pattern.indexOf(0);
        this.patternEnd = zero < 0 ? pattern.length() : zero;
    }

    /**
     * Finds the first match that begins at or after a position.
     *
     * @param isAnchored whether the pattern's first character is an anchor
     */
    boolean search(int from, boolean isAnchored) {
        int last = isAnchored ? from : text.length();
        for (matchStart = from; matchStart <= last; matchStart++) {
            captures = 0;
            matchEnd = attempt(matchStart, isAnchored ? 1 : 0);
            if (matchEnd != NO_MATCH) {
                return true;
            }
        }
        return false;
    }

    int start() {
        return matchStart;
    }

    int end() {
        return matchEnd;
    }

    String matched() {
        return budget.substring(text, matchStart, matchEnd);
    }

    int captureCount() {
        return captures;
    }

    /** The captures of the last match, or the whole match if the pattern has none. */
    Object[] captures() {
        Object[] values = new Object[Math.max(1, captures)];
        Arrays.setAll(values, this::capture);
        return values;
    }

    /** The element of {@link #captures} at an index from 0. */
    Object capture(int index) {
        if (index >= captures) {
            if (index > 0) {
                throw LuaError.inLibrary("invalid capture index");
            }
            return matched();
        }
        return switch (captureEnds[index]) {
            case OPEN -> throw LuaError.inLibrary("unfinished capture");
            case POSITION -> captureStarts[index] + 1.0;
            default -> budget.substring(text, captureStarts[index], captureEnds[index]);
        };
    }

    private int attempt(int start, int patternStart) {
        if (!budget.tryEnter()) {
            throw LuaError.inLibrary("pattern too complex");
        }
        int end = matchItems(start, patternStart);
        budget.leave();
        return end;
    }

    private int matchItems(int start, int patternStart) {
        int at = start;
        int item = patternStart;
        while (at != NO_MATCH) {
            budget.step(4);
            char c = patternAt(item);
            if (c == 0) {
                return at;
            } else if (c == '(') {
                return openCapture(at, item + 1);
            } else if (c == ')') {
                return closeCapture(at, item + 1);
            } else if (c == '$' && item + 1 == patternEnd) {
                return at == text.length() ? at : NO_MATCH;
            }
            char escape = c == '%' ? patternAt(item + 1) : 0;
            if (escape == 'b') {
                at = balanced(at, item + 2);
                item += 4;
            } else if (escape == 'f') {
                at = frontier(at, item + 2);
                item = classEnd(item + 2);
            } else if (escape >= '0' && escape <= '9') {
                at = repeatedCapture(at, escape - '1');
                item += 2;
            } else {
                int end = classEnd(item);
                if (isQuantifier(patternAt(end))) {
                    return quantified(at, item, end);
                }
                at = matchesClass(at, item, end) ? at + 1 : NO_MATCH;
                item = end;
            }
        }
        return NO_MATCH;
    }

    private static boolean isQuantifier(char c) {
        return c == '*' || c == '+' || c == '-' || c == '?';
    }

    /** Matches a character class followed by a quantifier, and then the rest of the pattern. */
    private int quantified(int start, int item, int end) {
        char quantifier = pattern.charAt(end);
        int at = start;
        if (quantifier == '-') {
            int result = attempt(at, end + 1);
            while (result == NO_MATCH && matchesClass(at, item, end)) {
                result = attempt(++at, end + 1);
            }
            return result;
        }
        while ((quantifier != '?' || at == start) && matchesClass(at, item, end)) {
            at++;
        }
        int result = NO_MATCH;
        for (int least = quantifier == '+' ? start + 1 : start; at >= least && result == NO_MATCH; at--) {
            result = attempt(at, end + 1);
        }
        return result;
    }

    private int openCapture(int at, int next) {
        if (captures == CAPTURES_MAX) {
            throw LuaError.inLibrary("too many captures");
        }
        boolean isPosition = patternAt(next) == ')';
        captureStarts[captures] = at;
        captureEnds[captures++] = isPosition ? POSITION : OPEN;
        int result = attempt(at, isPosition ? next + 1 : next);
        if (result == NO_MATCH) {
            captures--;
        }
        return result;
    }

    private int closeCapture(int at, int next) {
        int index = captures - 1;
        while (index >= 0 && captureEnds[index] != OPEN) {
            index--;
        }
        if (index < 0) {
            throw LuaError.inLibrary("invalid pattern capture");
        }
        captureEnds[index] = at;
        int result = attempt(at, next);
        if (result == NO_MATCH) {
            captureEnds[index] = OPEN;
        }
        return result;
    }

    private int repeatedCapture(int at, int index) {
        if (index < 0 || index >= captures || captureEnds[index] == OPEN) {
            throw LuaError.inLibrary("invalid capture index");
        } else if (captureEnds[index] == POSITION) {
            return NO_MATCH;
        }
        int length = captureEnds[index] - captureStarts[index];
        budget.step(length / 2);
        return text.regionMatches(at, text, captureStarts[index], length) ? at + length : NO_MATCH;
    }

    private int balanced(int start, int pair) {
        if (pair + 1 >= patternEnd) {
            throw LuaError.inLibrary("unbalanced pattern");
        } else if (start == text.length() || text.charAt(start) != pattern.charAt(pair)) {
            return NO_MATCH;
        }
        int open = 1;
        for (int at = start + 1; at < text.length(); at++) {
            budget.step(1);
            if (text.charAt(at) == pattern.charAt(pair + 1)) {
                if (--open == 0) {
                    return at + 1;
                }
            } else if (text.charAt(at) == pattern.charAt(pair)) {
                open++;
            }
        }
        return NO_MATCH;
    }

    private int frontier(int at, int set) {
        if (patternAt(set) != '[') {
            throw LuaError.inLibrary("missing '[' after '%f' in pattern");
        }
        int close = classEnd(set) - 1;
        char before = at == 0 ? 0 : text.charAt(at - 1);
        char after = at == text.length() ? 0 : text.charAt(at);
        return !CharacterClasses.matchesSet(before, pattern, set, close)
                        && CharacterClasses.matchesSet(after, pattern, set, close)
                ? at
                : NO_MATCH;
    }

    /** The position in the pattern after the character class that starts at {@code item}. */
    private int classEnd(int item) {
        char c = pattern.charAt(item);
        if (c == '%' && item + 1 == patternEnd) {
            throw LuaError.inLibrary("malformed pattern (ends with '%')");
        } else if (c != '[') {
            return item + (c == '%' ? 2 : 1);
        }
        int at = item + (patternAt(item + 1) == '^' ? 2 : 1);
        do {
            budget.step(1);
            if (at >= patternEnd) {
                throw LuaError.inLibrary("malformed pattern (missing ']')");
            }
            at += pattern.charAt(at) == '%' ? 2 : 1;
        } while (patternAt(at) != ']');
        return at + 1;
    }

    private boolean matchesClass(int at, int item, int end) {
        if (at == text.length()) {
            return false;
        }
        budget.step(1L + end - item);
        char c = text.charAt(at);
        return switch (pattern.charAt(item)) {
            case '.' -> true;
            case '%' -> CharacterClasses.matchesEscape(c, pattern.charAt(item + 1));
            case '[' -> CharacterClasses.matchesSet(c, pattern, item, end - 1);
            default -> c == pattern.charAt(item);
        };
    }

    private char patternAt(int position) {
        return position < patternEnd ? pattern.charAt(position) : 0;
    }
}
