package io.quorate.runtime.group;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.EngineContext;
import io.quorate.api.SubmitLimits;
import io.quorate.api.TransportProvider;
import io.quorate.runtime.generation.Engines;
import io.quorate.runtime.generation.SwitchableEngine;
import io.quorate.runtime.host.GroupHost;
import io.quorate.runtime.host.ThreadLanes;
import io.quorate.runtime.housekeeping.Housekeeping;
import io.quorate.runtime.peer.PeerCalls;
import io.quorate.runtime.platform.Lanes;
import io.quorate.support.OpenParts;
import io.quorate.support.ReservedGroups;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;

/** Chooses the parts of a {@link Group}. By default, it runs on real threads. */
public final class GroupBuilder {

    final EngineContext context;
    final BiFunction<EngineContext, GroupBuilder, ConsensusEngine> engine;
    final Optional<Engines> engines;

    Optional<Predicate<String>> isOwnHistory = Optional.empty();
    Function<String, Optional<String>> addressProblem = address -> Optional.empty();
    private Function<String, Lanes> commandLanes = ThreadLanes::new;
    private Function<String, Lanes> otherLanes;

    private GroupBuilder(
            EngineContext context,
            BiFunction<EngineContext, GroupBuilder, ConsensusEngine> engine,
            Optional<Engines> engines) {
        this.context = context;
        this.engines = engines;
        this.engine = engine;
        Housekeeping own = new Housekeeping(context.self());
        this.otherLanes = name -> own.lanes();
    }

    /**
     * A group whose engine can be changed.
     *
     * @param context as for {@link SwitchableEngine#create}, with the application's state machine
     */
    public static GroupBuilder of(EngineContext context, String firstEngine, Engines engines) {
        return new GroupBuilder(
                context,
                (wrapped, chosen) -> chosen.newSwitchable(wrapped, firstEngine, engines),
                Optional.of(engines));
    }

    private SwitchableEngine newSwitchable(EngineContext wrapped, String first, Engines all) {
        // The engine closes its lanes, but only once it exists.
        return OpenParts.open(parts -> {
            Lanes own = parts.add(blockingLanes("generations-" + context.group()));
            return SwitchableEngine.onLanes(wrapped, first, all, own);
        });
    }

    /** A group with the engine that {@code engine} creates. */
    public static GroupBuilder of(EngineContext context, Function<EngineContext, ConsensusEngine> engine) {
        return new GroupBuilder(context, (wrapped, chosen) -> engine.apply(wrapped), Optional.empty());
    }

    /**
     * Lets peers that have lost their data rejoin from this replica, if it can change its engine. It must have its
     * transport to itself, but for a node's nested groups.
     *
     * @param isOwn whether an ID names the group's history
     */
    public GroupBuilder joinPoints(Predicate<String> isOwn) {
        isOwnHistory = Optional.of(isOwn);
        return this;
    }

    /** Sets what creates lanes, given a name for their threads. A {@link GroupHost} takes precedence. */
    public GroupBuilder lanes(Function<String, Lanes> source) {
        commandLanes = source;
        otherLanes = source;
        return this;
    }

    /** Runs all that no command waits for on the pool of the group's node. */
    public GroupBuilder housekeeping(Housekeeping ofNode) {
        otherLanes = name -> ofNode.lanes();
        return this;
    }

    /** Sets the check of new members' addresses, as {@link TransportProvider#addressProblem}. */
    public GroupBuilder addresses(Function<String, Optional<String>> problem) {
        addressProblem = problem;
        return this;
    }

    /** Goes on to the parts of an application's group, which has the sessions of {@code submit}. */
    public ApplicationGroupBuilder forApplication(SubmitLimits limits) {
        return new ApplicationGroupBuilder(this, limits);
    }

    /** Creates a group whose engine calls the state machine directly, without starting it. */
    public Group build() {
        return OpenParts.open(parts -> {
            Lanes own = parts.add(groupLanes());
            PeerCalls calls = parts.add(newCalls(own));
            return new Group(this, parts, own, calls, context.stateMachine(), Group.Layer.NONE);
        });
    }

    Lanes groupLanes() {
        return GroupHost.of(context)
                .map(GroupHost::lanes)
                .orElseGet(() -> ownLanes(otherLanes, "group-" + context.group()));
    }

    PeerCalls newCalls(Lanes own) {
        return new PeerCalls(
                new PeerCalls.Route(
                        context.cluster(), context.self(), context.transport(), ReservedGroups.CALLS + context.group()),
                own,
                context.seed());
    }

    Lanes submitLanes() {
        return GroupHost.of(context).map(GroupHost::lanes).orElseGet(() -> ownLanes(commandLanes, "submit"));
    }

    /** New lanes whose loop may block on the disk. */
    Lanes blockingLanes(String name) {
        return GroupHost.of(context).map(GroupHost::blockingLanes).orElseGet(() -> ownLanes(otherLanes, name));
    }

    private Lanes ownLanes(Function<String, Lanes> source, String name) {
        return source.apply(name + "-" + context.self());
    }
}
