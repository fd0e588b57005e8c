package io.quorate.cli.demo;

/** The default workload: each operation puts a different key, and none may be lost. */
public final class WritesWorkload implements Workload {

    @Override
    public String name() {
        return "writes";
    }

    @Override
    public String description() {
        return "puts of distinct keys: none is lost";
    }

    @Override
    public String promise() {
        return "nothing acknowledged was lost";
    }

    @Override
    public Load load(int ops, long seed) {
        return load(ops, seed, History.NONE);
    }

    @Override
    public Load load(int ops, long seed, History history) {
        return new WritesLoad(seed, ops, history);
    }
}
