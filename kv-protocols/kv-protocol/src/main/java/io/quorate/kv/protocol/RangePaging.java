package io.quorate.kv.protocol;

import com.google.protobuf.ByteString;
import io.quorate.kv.v1.Freshness;
import io.quorate.kv.v1.RangeReply;
import io.quorate.kv.v1.RangeRequest;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Builds the request that continues a streamed range after one of its pages. */
final class RangePaging {

    /**
     * The freshness for pages after the first, which accepts any staleness. A node that has returned one page already
     * has the version at which the range is read, and later pages need no newer version.
     */
    private static final Freshness ANY = Freshness.newBuilder()
            .setKind(Freshness.Kind.STALE)
            .setStalenessMillis(TimeUnit.DAYS.toMillis(365))
            .build();

    private static final ByteString SMALLEST = ByteString.copyFrom(new byte[] {0});

    private RangePaging() {}

    /** The request for the next page, at the same version; empty after the last page. */
    static Optional<RangeRequest> after(RangeRequest request, RangeReply page) {
        int count = page.getEntriesCount();
        long limit = Integer.toUnsignedLong(request.getLimit());
        if (!page.getHasMore() || count == 0 || (limit != 0 && count >= limit)) {
            return Optional.empty();
        }
        ByteString last = page.getEntries(count - 1).getKey();
        RangeRequest.Builder rest = request.toBuilder()
                .clearOffset()
                .setLimit(limit == 0 ? 0 : (int) (limit - count))
                .setVersion(page.getVersion())
                .setFreshness(ANY);
        return Optional.of(
                request.getReverse()
                        ? rest.setEnd(last).build()
                        : rest.setBegin(last.concat(SMALLEST)).build());
    }
}
