import java.io.BufferedReader;
import java.io.File;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.lang.reflect.Field;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import javax.tools.ToolProvider;
import tla2sany.semantic.ExprNode;
import tlc2.tool.Action;
import tlc2.tool.StateVec;
import tlc2.tool.TLCState;
import tlc2.tool.impl.FastTool;
import tlc2.util.FP64;
import tlc2.util.IdThread;
import tlc2.value.IValue;
import util.SimpleFilenameToStream;
import util.ToolIO;

/**
 * Loads a model into TLC once, and answers questions about its states.
 *
 * <p>The arguments are the module's folder, its name, a temporary folder with the configuration, and libraries.
 * Requests and answers are lines with fields between tabs, and each answer ends with "end".
 * TLCProcess.swift is the other side.
 *
 * <pre>
 * (at the start)        variable NAME, action LABEL, property NAME
 * init                  state ID VALUE... (after "value TEXT" for each new value; IDs count from 0)
 * next ID LEVEL ACTION  the same for the successors by that action
 * check FROM ID LEVEL   violated NAME, excluded (by a constraint); FROM is -1 for an initial state
 * name FROM ID LEVEL ACTION  the lines of TakenAction
 * why FROM ID LEVEL NAME     the lines of FailingConjunct
 * </pre>
 *
 * <p>An exception of TLC is answered with "error TEXT", after "undefined NAME" if it arose in a property.
 * The last two requests need more of TLC, so their classes are compiled apart, and the answer may be "lacks TEXT".
 * This file uses only what release 1.7.4 and the later builds have in common.
 */
public final class Successors {
  private static final PrintWriter OUT =
      new PrintWriter(new OutputStreamWriter(new FileOutputStream(FileDescriptor.out), StandardCharsets.UTF_8));

  private final FastTool tool;
  private final String temporary;
  private ClassLoader explainers;
  private final Action[] actions;
  private final String[] variables;
  private final Field level = TLCState.class.getDeclaredField("level");
  private final List<TLCState> states = new ArrayList<>();
  private final List<List<Integer>> valuesOfStates = new ArrayList<>();
  private final Map<List<Integer>, Integer> stateNumbers = new HashMap<>();
  private final Map<String, Integer> valueNumbers = new HashMap<>();

  private Successors(String[] arguments) throws NoSuchFieldException {
    String folder = arguments[0];
    temporary = arguments[2];
    List<String> folders = new ArrayList<>(List.of(folder, temporary));
    String libraries = System.getProperty("TLA-Library", "") + File.pathSeparator + arguments[3];
    for (String library : libraries.split(File.pathSeparator)) {
      if (!library.isEmpty()) {
        folders.add(new File(library).getAbsolutePath());
        folders.add(new File(folder, library).getPath());
      }
    }
    FP64.Init();
    ToolIO.setUserDir(folder);
    // Older jars find a configuration only by its name, in a folder of modules.
    tool = new FastTool(arguments[1], "raft-trace-model", new SimpleFilenameToStream(folders.toArray(new String[0])));
    // An assumption may initialize a register of TLCSet.
    for (ExprNode assumption : tool.getAssumptions()) {
      try {
        tool.isValid(assumption);
      } catch (RuntimeException needsChecker) {
        System.err.println("An assumption was not evaluated.");
      }
    }
    actions = tool.getActions();
    variables = Arrays.stream(TLCState.Empty.getVars()).map(node -> node.getName().toString()).toArray(String[]::new);
    level.setAccessible(true);
    for (String name : variables) {
      say("variable", name);
    }
    for (Action action : actions) {
      say("action", action.getLocation());
    }
    for (String[] names : List.of(tool.getInvNames(), tool.getImpliedActNames(), tool.getImpliedInitNames())) {
      for (String name : names) {
        say("property", name);
      }
    }
  }

  public static void main(String[] arguments) {
    // What the specification prints would drown TLC's messages about a model that cannot be loaded.
    System.setOut(System.err);
    ToolIO.out = System.err;
    BlockingQueue<String> requests = new LinkedBlockingQueue<>();
    // TLCSet keeps its registers in a thread of TLC's own kind.
    new IdThread(0) {
      @Override
      public void run() {
        try {
          serve(arguments, requests);
        } catch (InterruptedException | Error error) {
          error.printStackTrace();
          Runtime.getRuntime().halt(1);
        }
      }
    }.start();
    listen(requests, arguments[2]);
  }

  private static void serve(String[] arguments, BlockingQueue<String> requests) throws InterruptedException {
    Successors model = null;
    do {
      try {
        if (model == null) {
          model = new Successors(arguments);
        } else {
          model.answer(requests.take().split("\t"));
        }
      } catch (ReflectiveOperationException | LinkageError error) {
        say("incompatible", error.toString());
      } catch (RuntimeException | StackOverflowError error) {
        say("error", String.valueOf(error.getMessage()));
      }
      OUT.println("end");
      OUT.flush();
    } while (model != null);
  }

  /** Ends the JVM when raft-trace has ended, even in the middle of an evaluation, and removes their folder. */
  private static void listen(BlockingQueue<String> requests, String folder) {
    try (BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
      input.lines().forEach(requests::add);
    } catch (IOException error) {
      System.err.println(error);
    } finally {
      remove(new File(folder));
      Runtime.getRuntime().halt(0);
    }
  }

  private static void remove(File file) {
    File[] children = Files.isSymbolicLink(file.toPath()) ? null : file.listFiles();
    for (File child : children == null ? new File[0] : children) {
      remove(child);
    }
    file.delete();
  }

  private static void say(String... fields) {
    for (int i = 0; i < fields.length; i++) {
      OUT.print(fields[i].replace('\n', ' ').replace('\r', ' ').replace('\t', ' '));
      OUT.print(i + 1 < fields.length ? '\t' : '\n');
    }
  }

  private void answer(String[] request) throws IllegalAccessException {
    if (request[0].equals("init")) {
      list(tool.getInitStates(), -1);
      return;
    }
    int from = Integer.parseInt(request[1]);
    int second = Integer.parseInt(request[2]);
    int third = Integer.parseInt(request[3]);
    if (request[0].equals("next")) {
      list(tool.getNextStates(actions[third], enter(from, second)), from);
      return;
    }
    TLCState previous = from < 0 ? null : enter(from, third - 1);
    if (request[0].equals("name")) {
      explain("TakenAction", actions[Integer.parseInt(request[4])], previous, states.get(second));
    } else if (request[0].equals("why")) {
      explainProperty(request[4], previous, enter(second, third));
    } else {
      check(previous, enter(second, third));
    }
  }

  private void explainProperty(String name, TLCState previous, TLCState state) {
    for (int i = 0; i < tool.getInvariants().length; i++) {
      if (tool.getInvNames()[i].equals(name) && fails(tool.getInvariants()[i], state, TLCState.Empty)) {
        explain("FailingConjunct", tool.getInvariants()[i], state, TLCState.Empty);
        return;
      }
    }
    for (int i = 0; previous != null && i < tool.getImpliedActions().length; i++) {
      if (tool.getImpliedActNames()[i].equals(name) && fails(tool.getImpliedActions()[i], previous, state)) {
        explain("FailingConjunct", tool.getImpliedActions()[i], previous, state);
        return;
      }
    }
  }

  private boolean fails(Action property, TLCState state, TLCState next) {
    try {
      return !tool.isValid(property, state, next);
    } catch (RuntimeException undefined) {
      return true;
    }
  }

  private void explain(String explainer, Action formula, TLCState state, TLCState next) {
    try {
      if (explainers == null) {
        ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", "-cp",
            System.getProperty("java.class.path"), temporary + "/Formula.java", temporary + "/FailingConjunct.java",
            temporary + "/TakenAction.java");
        explainers = new URLClassLoader(new URL[] {new File(temporary).toURI().toURL()});
      }
      Object lines = explainers.loadClass(explainer)
          .getMethod("describe", FastTool.class, Action.class, TLCState.class, TLCState.class)
          .invoke(null, tool, formula, state, next);
      ((List<?>) lines).forEach(line -> say((String[]) line));
    } catch (ClassNotFoundException | LinkageError missing) {
      say("lacks", "this tla2tools.jar lacks an interface for that");
    } catch (ReflectiveOperationException | IOException error) {
      say("lacks", String.valueOf(error.getCause() == null ? error : error.getCause()));
    }
  }

  /** Gives a state its place in the behavior, which TLCGet("level") returns. */
  private TLCState enter(int number, int place) throws IllegalAccessException {
    TLCState state = states.get(number);
    level.set(state, (short) Math.min(place, Short.MAX_VALUE));
    IdThread.setCurrentState(state);
    return state;
  }

  private void check(TLCState previous, TLCState state) {
    if (!tool.isInModel(state) || previous != null && !tool.isInActions(previous, state)) {
      say("excluded", "");
    }
    for (int i = 0; i < tool.getInvariants().length; i++) {
      test(tool.getInvNames()[i], tool.getInvariants()[i], state, TLCState.Empty);
    }
    for (int i = 0; previous == null && state.isInitial() && i < tool.getImpliedInits().length; i++) {
      test(tool.getImpliedInitNames()[i], tool.getImpliedInits()[i], state, TLCState.Empty);
    }
    for (int i = 0; previous != null && i < tool.getImpliedActions().length; i++) {
      test(tool.getImpliedActNames()[i], tool.getImpliedActions()[i], previous, state);
    }
  }

  private void test(String name, Action property, TLCState state, TLCState next) {
    try {
      if (!tool.isValid(property, state, next)) {
        say("violated", name);
      }
    } catch (RuntimeException error) {
      say("undefined", name);
      throw error;
    }
  }

  private void list(StateVec found, int from) {
    for (int i = 0; i < found.size(); i++) {
      TLCState state = found.elementAt(i);
      if (!tool.isGoodState(state)) {
        throw new IllegalStateException("An action does not give every variable a value.");
      }
      state.deepNormalize();
      List<Integer> values = new ArrayList<>();
      for (int k = 0; k < variables.length; k++) {
        IValue value = state.lookup(variables[k]);
        boolean isUnchanged = from >= 0 && value == states.get(from).lookup(variables[k]);
        values.add(isUnchanged ? valuesOfStates.get(from).get(k) : number(value));
      }
      if (stateNumbers.putIfAbsent(values, states.size()) == null) {
        states.add(state);
        valuesOfStates.add(values);
      }
      StringBuilder line = new StringBuilder("state\t").append(stateNumbers.get(values));
      values.forEach(value -> line.append('\t').append(value));
      OUT.println(line);
    }
  }

  private int number(IValue value) {
    String text = value.toString();
    if (valueNumbers.putIfAbsent(text, valueNumbers.size()) == null) {
      say("value", text);
    }
    return valueNumbers.get(text);
  }
}
