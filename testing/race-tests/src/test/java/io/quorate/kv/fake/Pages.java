package io.quorate.kv.fake;

import com.google.protobuf.ByteString;
import io.quorate.kv.v1.RangeReply;
import io.quorate.kv.v1.RangeRequest;
import java.util.List;

/** A range with the keys a, b and c, in pages of one key. */
public final class Pages {

    public static final List<String> KEYS = List.of("a", "b", "c");

    private Pages() {}

    /** The first key that is not below {@code begin}. */
    public static String firstKey(String begin) {
        return KEYS.stream()
                .filter(key -> key.compareTo(begin) >= 0)
                .findFirst()
                .orElseThrow();
    }

    public static boolean hasMoreAfter(String key) {
        return KEYS.indexOf(key) < KEYS.size() - 1;
    }

    public static RangeReply first(RangeRequest request) {
        String key = firstKey(request.getBegin().toStringUtf8());
        RangeReply.Builder page = RangeReply.newBuilder().setVersion(1).setHasMore(hasMoreAfter(key));
        page.addEntriesBuilder().setKey(ByteString.copyFromUtf8(key));
        return page.build();
    }

    public static List<String> keysOf(List<RangeReply> pages) {
        return pages.stream()
                .map(page -> page.getEntries(0).getKey().toStringUtf8())
                .toList();
    }
}
