package io.quorate.races;

import java.util.concurrent.Executor;

/**
 * An executor whose tasks run when a thread of the scenario calls {@link #runAll}. Call that once more at the end: a
 * lost wake-up then shows as work that is not done.
 */
public final class TaskQueue implements Executor {

    /** Lincheck would take many minutes to notice a task that keeps scheduling itself. */
    private static final int TASKS_MAX = 200;

    private static final class Node {
        Runnable task;
        Node next;
    }

    private Node head = new Node();
    private Node tail = head;
    private int tasks;

    @Override
    public synchronized void execute(Runnable task) {
        Schedules.check(++tasks <= TASKS_MAX, "the tasks come to an end");
        tail.task = task;
        tail.next = new Node();
        tail = tail.next;
    }

    /** Runs tasks, also those that arrive meanwhile, until none is left. */
    public void runAll() {
        while (runNext()) {}
    }

    /** Runs the oldest task, and returns whether there was one. */
    public boolean runNext() {
        Runnable task = poll();
        if (task != null) {
            task.run();
        }
        return task != null;
    }

    public synchronized boolean isEmpty() {
        return head.task == null;
    }

    private synchronized Runnable poll() {
        Runnable task = head.task;
        head = task == null ? head : head.next;
        return task;
    }
}
