package io.quorate.it;

import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * A process that loads {@link Plugin} and all of Quorate in a class loader of their own, runs it, and prints the
 * threads that it has left. The host's own class path has another copy of Quorate.
 */
final class PluginHost {

    private PluginHost() {}

    /** @param arguments whether the plugin's loader is the context class loader, and then those of the plugin */
    public static void main(String[] arguments) throws Exception {
        List<URL> jars = new ArrayList<>();
        for (String jar : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            jars.add(Path.of(jar).toUri().toURL());
        }
        ClassLoader plugin = new URLClassLoader(jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
        if (Boolean.parseBoolean(arguments[0])) {
            Thread.currentThread().setContextClassLoader(plugin);
        }
        Set<Thread> before = Thread.getAllStackTraces().keySet();

        plugin.loadClass("io.quorate.it.Plugin")
                .getMethod("run", List.class)
                .invoke(null, List.of(arguments).subList(1, arguments.length));

        List<String> left = Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> !before.contains(thread))
                .map(Thread::getName)
                // Netty's is shared, has no context class loader, and ends within a second.
                .filter(name -> !name.startsWith("globalEventExecutor"))
                // The JDK's HTTP client uses the common pool, which has the system's class
                // loader.
                .filter(name -> !name.startsWith("ForkJoinPool.commonPool"))
                .sorted()
                .toList();
        System.out.println("threads left: " + left);
    }
}
