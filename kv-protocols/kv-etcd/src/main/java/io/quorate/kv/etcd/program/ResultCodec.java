package io.quorate.kv.etcd.program;

/** The encoding of results: a tag, then the fields in the order of their declaration. */
final class ResultCodec {

    private static final int REFUSAL = 0;
    private static final int PART = 1;
    private static final int STORED = 2;
    private static final int DELETED = 3;
    private static final int BRANCH = 4;
    private static final int DONE = 5;
    private static final int LEASE = 6;
    private static final int LEASE_IDS = 7;
    private static final int SEGMENTS = 8;
    private static final int TURNOVER = 9;
    private static final int EVENTS = 10;
    private static final int TOKEN = 11;
    private static final int REVOKED = 12;
    private static final int OWN_LEASE_IDS = 13;

    private ResultCodec() {}

    static void write(Result result, Encoder out) {
        switch (result) {
            case Result.Part part -> writePart(part, out.number(PART));
            case Result.Stored stored ->
                out.number(STORED).number(stored.revision()).optional(stored.previous(), ResultCodec::writePart);
            case Result.Deleted deleted -> {
                writePart(deleted.before(), out.number(DELETED));
                out.flag(deleted.isFinished());
            }
            case Result.Branch branch -> {
                out.number(BRANCH).number(branch.revision()).flag(branch.succeeded());
                out.list(branch.results(), ResultCodec::write);
            }
            case Result.Refusal refusal -> out.number(REFUSAL).choice(refusal);
            default -> writeOther(result, out);
        }
    }

    private static void writeOther(Result result, Encoder out) {
        if (result instanceof Result.Done done) {
            out.number(DONE).number(done.revision()).flag(done.isFinished());
        } else if (result instanceof Result.Lease lease) {
            writeLease(lease, out.number(LEASE));
        } else if (result instanceof Result.LeaseIds ids) {
            out.number(LEASE_IDS).list(ids.ids(), (id, same) -> out.number(id)).flag(ids.hasMore());
        } else if (result instanceof Result.Segments all) {
            out.number(SEGMENTS)
                    .list(all.segments(), (each, same) -> out.bytes(each.end()).number(each.count()));
        } else if (result instanceof Result.Turnover turnover) {
            out.number(TURNOVER)
                    .keys(turnover.created())
                    .keys(turnover.deleted())
                    .flag(turnover.isComplete());
        } else if (result instanceof Result.Events events) {
            events.next().write(out.number(EVENTS).list(events.changes(), ResultCodec::writeChange));
        } else if (result instanceof Result.Token token) {
            out.number(TOKEN).number(token.token());
        } else if (result instanceof Result.Revoked end) {
            out.number(REVOKED).number(end.revision()).flag(end.isFinished()).number(end.keys());
        } else if (result instanceof Result.OwnLeaseIds own) {
            out.number(OWN_LEASE_IDS)
                    .list(own.ids(), (id, same) -> out.number(id))
                    .number(own.next());
        }
    }

    private static void writePart(Result.Part part, Encoder out) {
        part.place().write(out.number(part.revision()));
        out.list(part.entries(), Entry::write)
                .number(part.count())
                .number(part.matches())
                .optionalKey(part.next());
    }

    private static void writeChange(Result.Change change, Encoder out) {
        change.entry().write(out);
        out.optional(change.previous(), Entry::write);
    }

    static void writeLease(Result.Lease lease, Encoder out) {
        out.number(lease.id()).number(lease.secondsLeft()).number(lease.seconds());
        out.keys(lease.keys()).optionalKey(lease.nextKey());
    }

    static Result read(Decoder in) {
        return switch (in.upTo(OWN_LEASE_IDS)) {
            case REFUSAL -> in.oneOf(Result.Refusal.values());
            case PART -> readPart(in);
            case STORED -> new Result.Stored(in.number(), in.optional(ResultCodec::readPart));
            case DELETED -> new Result.Deleted(readPart(in), in.flag());
            case BRANCH -> new Result.Branch(in.number(), in.flag(), in.list(ResultCodec::read));
            case DONE -> new Result.Done(in.number(), in.flag());
            case LEASE -> readLease(in);
            case LEASE_IDS -> new Result.LeaseIds(in.list(Decoder::number), in.flag());
            case SEGMENTS -> new Result.Segments(in.list(same -> new Result.Segment(in.bytes(), in.number())));
            case TURNOVER -> new Result.Turnover(in.list(Decoder::bytes), in.list(Decoder::bytes), in.flag());
            case EVENTS -> new Result.Events(in.list(ResultCodec::readChange), Place.read(in));
            case REVOKED -> new Result.Revoked(in.number(), in.flag(), in.number());
            case OWN_LEASE_IDS -> new Result.OwnLeaseIds(in.list(Decoder::number), in.number());
            default -> new Result.Token(in.number());
        };
    }

    private static Result.Part readPart(Decoder in) {
        return new Result.Part(
                in.number(),
                Place.read(in),
                in.list(Entry::read),
                in.number(),
                in.number(),
                in.optional(Decoder::bytes));
    }

    private static Result.Change readChange(Decoder in) {
        return new Result.Change(Entry.read(in), in.optional(Entry::read));
    }

    static Result.Lease readLease(Decoder in) {
        return new Result.Lease(
                in.number(), in.number(), in.number(), in.list(Decoder::bytes), in.optional(Decoder::bytes));
    }
}
