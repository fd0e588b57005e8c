package io.quorate.store.sqlite;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * One statement of SQL.
 *
 * @param text as it was written, without the comments before it
 * @param offset where it begins in its script
 * @param tokens words and quoted names in lower case, and signs. A text is only its opening quote
 */
record SqlText(String text, int offset, List<String> tokens) {

    /** SQLite takes it for a space. */
    private static final char BYTE_ORDER_MARK = 0xFEFF;

    /** The statements of a script, without the empty ones. */
    static List<SqlText> split(String sql) {
        List<SqlText> statements = new ArrayList<>(1);
        List<String> tokens = new ArrayList<>();
        int begin = 0;
        for (int at = 0; at < sql.length(); ) {
            begin = tokens.isEmpty() ? at : begin;
            if (sql.charAt(at) != ';' || isInTrigger(tokens)) {
                at = addToken(sql, at, tokens);
            } else if (tokens.isEmpty()) {
                at++;
            } else {
                statements.add(new SqlText(sql.substring(begin, at), begin, tokens));
                tokens = new ArrayList<>();
            }
        }
        if (!tokens.isEmpty()) {
            statements.add(new SqlText(sql.substring(begin), begin, tokens));
        }
        return statements;
    }

    /** The body of a trigger has statements of its own, and ends with {@code ; END}. */
    private static boolean isInTrigger(List<String> tokens) {
        int count = tokens.size();
        return count >= 2
                && tokens.get(0).equals("create")
                && tokens.get(1).equals("trigger")
                && !tokens.subList(count - 2, count).equals(List.of(";", "end"));
    }

    /** Adds the token that begins at an index, if one does, and returns the index after it. */
    private static int addToken(String sql, int at, List<String> tokens) {
        char first = sql.charAt(at);
        int next = at + 1;
        if (sql.startsWith("--", at)) {
            next = after(sql, "\n", at);
        } else if (sql.startsWith("/*", at)) {
            next = after(sql, "*/", at + 2);
        } else if (first == '\'') {
            next = after(sql, "'", next);
            tokens.add("'");
        } else if (first == '"' || first == '`' || first == '[') {
            next = after(sql, first == '[' ? "]" : String.valueOf(first), next);
            tokens.add(nameIn(sql.substring(at + 1, Math.max(at + 1, next - 1))));
        } else if (isInWord(first)) {
            while (next < sql.length() && isInWord(sql.charAt(next))) {
                next++;
            }
            tokens.add(sql.substring(at, next).toLowerCase(Locale.ROOT));
        } else if (first > ' ' && first != BYTE_ORDER_MARK) {
            tokens.add(String.valueOf(first));
        }
        return next;
    }

    /** A quoted name must not pass for the end of a statement. */
    private static String nameIn(String quoted) {
        return quoted.equals(";") ? "\"" : quoted.toLowerCase(Locale.ROOT);
    }

    private static int after(String sql, String end, int from) {
        int found = sql.indexOf(end, from);
        return found < 0 ? sql.length() : found + end.length();
    }

    private static boolean isInWord(char c) {
        return Character.isLetterOrDigit(c) || c == '_' || c == '$' || (c > 0x7F && c != BYTE_ORDER_MARK);
    }

    /** An empty text beyond the end. */
    String token(int index) {
        return index < tokens.size() ? tokens.get(index) : "";
    }

    /** The name of the pragma; an empty text if this is none. */
    String pragma() {
        return token(0).equals("pragma") ? token(token(2).equals(".") ? 3 : 1) : "";
    }
}
