package io.quorate.simulation;

/**
 * A mistake, as a change of the sources. {@link #all} has those in the change of engines.
 *
 * @param name what is wrong
 * @param file the source file
 * @param right the code as it is, once in the file; white space does not matter
 * @param wrong the code with the mistake
 * @param isSkipped whether this run does not search for it
 */
record PlantedMistake(String name, String file, String right, String wrong, boolean isSkipped) {

    PlantedMistake(String name, String file, String right, String wrong) {
        this(name, file, right, wrong, false);
    }

    static PlantedMistake[] all() {
        return new PlantedMistake[] {
            in("GenerationMachine", "commands count behind the end of their generation")
                    .was("} else { results.add(Seal.VOID); }")
                    .is("} else { results.addAll(applyToState(List.of(decision)," + " toState).results()); }"),
            in("GenerationMachine", "a state that is closed moves on")
                    .was("if (isOpen()) { state.skipTo(position); }")
                    .is("state.skipTo(position);"),
            in("GenerationMachine", "a change that was cancelled keeps the generation closed")
                    .was("closing = null; listener.reopened(closed, reopen.reason());")
                    .is("listener.reopened(closed, reopen.reason());"),
            in("GenerationMachine", "the next generation begins where the last command was")
                    .was("position, Math.max(first, lastCommand), open.versions()")
                    .is("lastCommand, lastCommand, open.versions()"),
            in("RunningGeneration", "a command without effect is reported as decided")
                    .was("if (decided.result().equals(Seal.VOID))")
                    .is("if (decided.result().isEmpty())"),
            in("RunningGeneration", "the engine before allows reads")
                    .was(": machine.isOver();")
                    .is(": false;"),
            in("Succession", "an engine begins with a state that was rolled back")
                    .was("GenerationMachine.containsHistory(state.lastApplied(), generation);")
                    .is("generation.number() > 0;"),
            in("Retirement", "the previous generation is dropped at once")
                    .was("factory.stores().snapshotOf(active.generation()).isEmpty()")
                    .is("active.generation().number() == 0"),
            in("Succession", "a generation counts before its storage is complete")
                    .was("createStorage(target);")
                    .is("chain.followedBy(target).writeTo(factory.stores()); createStorage(target);"),
            in("Succession", "a node does not record that a generation has begun")
                    .was("store(chain.followedBy(target));")
                    .is("chain = chain.followedBy(target);"),
            in("Succession", "a storage loses the name of its first engine")
                    .was("store(chain);")
                    .is(""),
            in("SealProposer", "the members of the precheck are kept")
                    .was("closing.position(), status.membership().members(), status")
                    .is("closing.position(), closing.order().asked().stream().map(id ->"
                            + " Member.voter(id, \"sim:\" + id)).toList(), status"),
            in("FirstStorage", "a snapshot that was received is replaced by an empty one")
                    .was("if (snapshots.current().isEmpty()) {")
                    .is("if (position > 0) {"),
            in("GenerationCatchUp", "a node with another engine never learns of it")
                    .was("transfer == null && mayBeBehind")
                    .is("false"),
        };
    }

    static PlantedMistake in(String file, String name) {
        return new PlantedMistake(name, file, "", "");
    }

    PlantedMistake was(String code) {
        return new PlantedMistake(name, file, code, wrong, isSkipped);
    }

    PlantedMistake is(String code) {
        return new PlantedMistake(name, file, right, code, isSkipped);
    }

    /** Leaves the search to {@code -Psoak}, since other mistakes show that the worlds can fail. */
    PlantedMistake soakOnly() {
        return new PlantedMistake(name, file, right, wrong, !WorldRange.IS_SOAK);
    }

    @Override
    public String toString() {
        return name;
    }
}
