package io.quorate.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import io.quorate.api.Bytes;
import io.quorate.cli.CommandParser;
import io.quorate.cli.local.ApplicationFile;
import io.quorate.config.ReplicaConfig;
import io.quorate.config.application.ReplicaReading;
import io.quorate.config.application.ReplicaSchema;
import io.quorate.kv.KvEntry;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.protocol.KvToken;
import io.quorate.kv.v1.StatusReply;
import io.quorate.runtime.ProtocolCore;
import io.quorate.server.config.ConfigReader;
import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** What the manual names exists: commands, options, variables, settings, links. */
class ManualTest {

    private static final Set<String> KINDS =
            Set.of(ManualPage.COMMANDS, ManualPage.SLOW, "java", "kotlin", "sql", "xml", "yaml", "toml", "mermaid", "");

    private static final Pattern SPAN = Pattern.compile("`([^`\\n]+)`");
    private static final Pattern OPTION = Pattern.compile("(?<![\\w-])--[a-z][a-z_-]+");
    private static final Pattern VARIABLE = Pattern.compile("\\bQUORATE_[A-Z_]*[A-Z]\\b");
    private static final Pattern SETTING =
            Pattern.compile("(?:cluster|consensus|deployment|http|kv|log|server|storage|transport"
                    // kubeadm has a field etcd.external.
                    + "|etcd(?!\\.external))"
                    + "\\.[a-z_]+(?:\\.[a-z_]+)*");
    private static final Pattern LINK = Pattern.compile("\\]\\(([^)#:\\s]*)(?:#([^)\\s]+))?\\)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.+)$");

    /** Options of other programs that the pages name. */
    private static final Set<String> OF_OTHERS =
            Set.of("--init", "--cacert", "--gen", "--user", "--etcd-servers", "--no-hooks", "--enable-native-access");

    /** Pages with names that look like settings: packages, and keys of other programs. */
    private static final Set<String> NAMES_OF_OTHERS = Set.of("ARCHITECTURE.md", "docs/reference/CONFIG_DIALECTS.md");

    private static List<ManualPage> pages;
    private static List<ManualPage> pagesOfProject;

    /** The manual pages of all commands. */
    private static String manual;

    private static CommandLine commands;

    @TempDir
    Path directory;

    @BeforeAll
    static void readPages(@TempDir Path folder) throws IOException {
        pages = ManualPage.all();
        pagesOfProject = ManualPage.ofProject();
        manual = writeManual(folder);
        commands = CommandParser.allCommands();
    }

    @Test
    void everyBlockIsOfAKnownKind() {
        for (ManualPage page : pagesOfProject) {
            assertThat(page.blocks())
                    .allSatisfy(block -> assertThat(block.kind()).as("" + block).isIn(KINDS));
            assertThat(page.prose().lines().filter(line -> line.startsWith("    ")))
                    .as("%s: lines of code that no fences enclose", page.name())
                    .isEmpty();
        }
    }

    @Test
    void everySlowCommandIsParsed() {
        for (ManualPage page : pagesOfProject) {
            for (ManualPage.Block block : page.ofKind(ManualPage.SLOW)) {
                for (String line : block.code().lines().toList()) {
                    List<String> words =
                            List.of(line.replaceAll(" +[#>] .*", "").split(" +", -1));
                    String program = words.get(0);
                    if (program.endsWith("quorate")) {
                        assertThat(CommandParser.mistake(commands, words.subList(1, words.size())))
                                .as("%s: %s", block, line)
                                .isEmpty();
                    } else if (program.startsWith("./")) {
                        assertThat(Quorate.root().resolve(program)).isExecutable();
                    } else {
                        assertThat(program).as("%s: %s", block, line).isIn("mvn", "cd", "export", "printf");
                    }
                }
            }
        }
    }

    @Test
    void theReadmeDependsOnThisVersion() throws IOException {
        String version = Pattern.compile("<revision>(.+)</revision>")
                .matcher(Files.readString(Quorate.root().resolve("pom.xml")))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
        assertThat(ManualPage.read("README.md").ofKind("xml").get(0).code())
                .contains("<version>" + version + "</version>");
    }

    @Test
    void theParserFindsMistakes() {
        assertThat(CommandParser.mistake(commands, List.of("sim", "--seeds", "many")))
                .isPresent();
        assertThat(CommandParser.mistake(commands, List.of("bench", "sever"))).isPresent();
    }

    @Test
    void everyCommandInProseExists() {
        Set<String> options = optionsIn(manual);
        for (ManualPage page : pagesOfProject) {
            for (MatchResult span : SPAN.matcher(page.prose()).results().toList()) {
                if (span.group(1).matches("(\\./)?quorate [a-z].*")) {
                    assertUnderstood(page.name(), span.group(1));
                }
                for (MatchResult option :
                        OPTION.matcher(span.group(1)).results().toList()) {
                    if (!OF_OTHERS.contains(option.group())
                            && !span.group(1).matches("(redis-cli|kubectl|\\./verify) .*")) {
                        assertThat(options).as(page.name()).contains(option.group());
                    }
                }
            }
        }
    }

    /** The help of the command has all options of the line. */
    private static void assertUnderstood(Object place, String line) {
        List<String> words = List.of(line.replaceAll(" +#.*", "").split(" +"));
        CommandLine command = commands;
        for (String word : words.subList(1, words.size())) {
            if (!command.getSubcommands().containsKey(word)) {
                break;
            }
            command = command.getSubcommands().get(word);
        }
        assertThat(command).as("%s: %s", place, line).isNotSameAs(commands);
        for (String word : words) {
            if (word.startsWith("--")) {
                assertThat(optionsIn(command.getUsageMessage()))
                        .as("%s: %s", place, line)
                        .contains(word.split("=", 2)[0]);
            }
        }
    }

    private static Set<String> optionsIn(String help) {
        return Pattern.compile("--[\\w-]*")
                .matcher(help)
                .results()
                .map(MatchResult::group)
                .collect(Collectors.toSet());
    }

    private static String writeManual(Path directory) throws IOException {
        assertThat(Quorate.runHere("manual", directory.toString()).exit()).isZero();
        StringBuilder text = new StringBuilder();
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.toList()) {
                text.append(Files.readString(file).replace("\\", "")).append('\n');
            }
        }
        return text.toString();
    }

    @Test
    void everyVariableAndSettingExists() throws IOException {
        Set<String> ofServer = new ConfigReader().settings().keySet();
        Set<String> ofBoth = new TreeSet<>(ofServer);
        ofBoth.addAll(new ReplicaSchema().settings().keySet());
        String variables = manual
                + Files.readString(Quorate.root().resolve("quorate"))
                + Files.readString(Quorate.root().resolve("packaging/distribution/src/bin/quorate"));
        Set<String> ofCommands =
                VARIABLE.matcher(variables).results().map(MatchResult::group).collect(Collectors.toSet());
        for (ManualPage page : pages) {
            Set<String> settings = page.name().matches("docs/(server|reference)/.+") ? ofServer : ofBoth;
            Set<String> known = new TreeSet<>(ofCommands);
            settings.forEach(setting -> known.add(ConfigReader.environmentName(setting)));
            VARIABLE.matcher(page.text())
                    .results()
                    .forEach(name -> assertThat(known).as(page.name()).contains(name.group()));
            if (NAMES_OF_OTHERS.contains(page.name())) {
                continue;
            }
            for (MatchResult span : SPAN.matcher(page.prose()).results().toList()) {
                String name = span.group(1).split(" ", 2)[0];
                if (SETTING.matcher(name).matches()) {
                    assertThat(settings.stream().anyMatch(key -> key.equals(name) || key.startsWith(name + ".")))
                            .as("%s: %s", page.name(), name)
                            .isTrue();
                }
            }
        }
    }

    /** A piece is a part of the config in {@code examples}, behind its other members. */
    @Test
    void everyPieceOfAConfigIsSound() throws IOException {
        String whole = Files.readString(Quorate.root().resolve("examples/cluster.toml"));
        int members = whole.indexOf("[consensus]");
        for (ManualPage page :
                pages.stream().filter(page -> !isForApplications(page)).toList()) {
            for (ManualPage.Block block : page.ofKind("toml")) {
                Path file = directory.resolve("quorate.toml");
                Files.writeString(file, whole.substring(0, members) + block.code() + whole.substring(members));
                assertThat(new ConfigReader().read(file, Map.of(), List.of()).mistakes())
                        .as("" + block)
                        .isEmpty();
            }
        }
    }

    /** A piece without members is a part of a config that has three. */
    @Test
    void everyPieceOfAnApplicationsConfigIsSound() throws IOException {
        String members = "cluster.members = ['localhost:7101', 'localhost:7102', 'localhost:7103']\n";
        List<ManualPage.Block> blocks = pagesOfProject.stream()
                .filter(ManualTest::isForApplications)
                .flatMap(page -> page.ofKind("toml").stream())
                .toList();
        assertThat(blocks).isNotEmpty();
        for (ManualPage.Block block : blocks) {
            String code = block.code().contains("members") ? block.code() : members + block.code();
            ReplicaReading reading = ApplicationFile.read(Files.writeString(directory.resolve("shop.toml"), code));
            reading.checkAllNodes();
            assertThat(reading.mistakes()).as("" + block).isEmpty();
        }
    }

    private static boolean isForApplications(ManualPage page) {
        return page.name().matches("README\\.md|docs/library/.+");
    }

    @Test
    void everyPieceOfJavaIsCompiled() throws IOException {
        List<Path> files = new ArrayList<>();
        for (ManualPage page : pages) {
            for (ManualPage.Block block : page.ofKind("java")) {
                // An error names the file, and so the page and the line.
                String name = block.toString().replaceAll("\\W", "_");
                files.add(Files.writeString(directory.resolve(name + ".java"), compilable(name, block.code())));
            }
        }

        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        List<String> options = List.of("-proc:none", "-d", directory.toString(), "-classpath", modules());
        StringWriter said = new StringWriter();
        try (StandardJavaFileManager sources = compiler.getStandardFileManager(null, null, UTF_8)) {
            boolean compiled = compiler.getTask(
                            said, sources, null, options, null, sources.getJavaFileObjectsFromPaths(files))
                    .call();
            assertThat(compiled).as("%s", said).isTrue();
        }
    }

    /** Where the modules are that pieces use. */
    private static String modules() {
        return Stream.of(
                        Bytes.class,
                        KvEntry.class,
                        KvClient.class,
                        KvToken.class,
                        ProtocolCore.class,
                        ConfigReader.class,
                        ReplicaConfig.class,
                        StatusReply.class,
                        StatusReply.class.getSuperclass())
                .map(type ->
                        type.getProtectionDomain().getCodeSource().getLocation().getPath())
                .collect(Collectors.joining(File.pathSeparator));
    }

    /** What a piece leaves out: its imports, a client, and where the nodes and files are. */
    private static String compilable(String name, String piece) {
        String type = (piece.contains("Input<M>") ? "interface " : "class ") + name + "<M>";
        String imports = Stream.of(
                        "io.quorate.api",
                        "io.quorate.config",
                        "io.quorate.kv",
                        "io.quorate.kv.client",
                        "io.quorate.kv.protocol",
                        "io.quorate.runtime",
                        "io.quorate.server.config",
                        "io.quorate.server.node",
                        "java.io",
                        "java.nio.file",
                        "java.time",
                        "java.util",
                        "java.util.concurrent",
                        "java.util.function")
                .map(each -> "import " + each + ".*;\n")
                .reduce("", String::concat);
        return imports
                + type
                + " {\n"
                + (type.startsWith("interface")
                        ? piece
                        : "KvClient client;\nPath folder;\n"
                                + "Object piece(List<String> endpoints) throws Exception {\n"
                                + "if (endpoints != null) {\n"
                                + piece
                                + "}\nreturn null;\n}\n")
                + "}\n";
    }

    /** All pages of the project, those of its modules too. */
    @Test
    void everyLinkLeadsToAHeading() throws IOException {
        List<String> broken = new ArrayList<>();
        Map<Path, Set<String>> anchors = new HashMap<>();
        for (ManualPage page : pagesOfProject) {
            Path file = Quorate.root().resolve(page.name());
            for (MatchResult link : LINK.matcher(page.text()).results().toList()) {
                Path target = link.group(1).isEmpty() ? file : file.resolveSibling(link.group(1));
                if (!Files.exists(target)
                        || (link.group(2) != null
                                && !anchors.computeIfAbsent(target.normalize(), ManualTest::anchors)
                                        .contains(link.group(2)))) {
                    broken.add(Quorate.root().relativize(file) + link.group());
                }
            }
        }
        assertThat(broken).isEmpty();
    }

    /** The anchors that a browser finds: headings in small letters, with hyphens for blanks. */
    private static Set<String> anchors(Path file) {
        Set<String> anchors = new TreeSet<>();
        for (MatchResult heading :
                HEADING.matcher(contentOf(file.toFile(), UTF_8)).results().toList()) {
            anchors.add(heading.group(1)
                    .toLowerCase(Locale.ROOT)
                    .replaceAll("\\[([^\\]]*)\\]\\([^)]*\\)", "$1")
                    .replaceAll("[^\\p{L}\\p{N} _-]", "")
                    .replace(' ', '-'));
        }
        return anchors;
    }
}
