package io.quorate.simulation;

/**
 * A mistake, as a change of the sources. {@link #all} has those in the change of engines.
 *
 * @param name what is wrong
 * @param file the source file
 * @param right the code as it is, once in the file; white space does not matter
 * @param wrong the code with the mistake
 */
record PlantedMistake(String name, String file, String right, String wrong) {

    static PlantedMistake[] all() {
        return new PlantedMistake[] {
            in("GenerationMachine", "commands count behind the end of their generation")
                    .was("} else { results.add(Seal.VOID); }")
                    .is("} else { results.addAll(applyToState(List.of(decision))); }"),
            in("GenerationMachine", "a state that is closed moves on")
                    .was("if (isOpen()) { state.skipTo(position); }")
                    .is("state.skipTo(position);"),
            in("GenerationMachine", "a change that was called off keeps the generation closed")
                    .was("closing = null; listener.reopened(present, reopen.reason());")
                    .is("listener.reopened(present, reopen.reason());"),
            in("GenerationMachine", "the next generation begins where the last command was")
                    .was("position, lastCommand, open.versions()")
                    .is("lastCommand, lastCommand, open.versions()"),
            in("Stage", "a command without effect is reported as decided")
                    .was("if (decided.result().equals(Seal.VOID))")
                    .is("if (decided.result().isEmpty())"),
            in("Stage", "the engine before allows reads")
                    .was("result instanceof ReadResult.Ready && machine.isOver()")
                    .is("result == null"),
            in("Succession", "an engine begins with a state that was set back")
                    .was("return GenerationMachine.isWhole(state.lastApplied(), generation);")
                    .is("return generation.number() > 0;"),
            in("Succession", "the generation before is given up at once")
                    .was("if (!hasSnapshot(present)) { takeSnapshot(")
                    .is("if (present.number() == 0) { takeSnapshot("),
            in("Succession", "a generation counts before its storage is complete")
                    .was("site.lay(next); note(chain.followedBy(next));")
                    .is("note(chain.followedBy(next)); site.lay(next);"),
            in("Succession", "a node does not note that a generation has begun")
                    .was("note(chain.followedBy(next));")
                    .is("chain = chain.followedBy(next);"),
            in("Succession", "a storage loses the name of its first engine")
                    .was("note(chain);")
                    .is(""),
            in("Succession", "the members of the question are kept")
                    .was("closing.position(), status.membership().members(), status")
                    .is(
                            "closing.position(), closing.order().asked().stream().map(id ->"
                                    + " Member.voter(id, \"sim:\" + id)).toList(), status"),
            in("Site", "a snapshot that was received is replaced by an empty one")
                    .was("if (snapshots.current().isEmpty()) {")
                    .is("if (generation.start() > 0) {"),
            in("Exchange", "a node with another engine never learns of it")
                    .was("others.forEach(node -> send(node, where));")
                    .is(""),
        };
    }

    static PlantedMistake in(String file, String name) {
        return new PlantedMistake(name, file, "", "");
    }

    PlantedMistake was(String code) {
        return new PlantedMistake(name, file, code, wrong);
    }

    PlantedMistake is(String code) {
        return new PlantedMistake(name, file, right, code);
    }
}
