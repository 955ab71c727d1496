import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import tla2sany.semantic.LabelNode;
import tla2sany.semantic.LetInNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.Subst;
import tla2sany.semantic.SubstInNode;
import tla2sany.st.Location;
import tlc2.tool.Action;
import tlc2.tool.EvalControl;
import tlc2.tool.IContextEnumerator;
import tlc2.tool.TLCState;
import tlc2.tool.impl.FastTool;
import tlc2.util.Context;
import tlc2.value.IValue;

/** An expression of the specification with its bindings, in a state or in a step. */
final class Formula {
  final SemanticNode node;
  private final Context context;
  private final FastTool tool;
  private final TLCState state;
  private final TLCState next;

  Formula(FastTool tool, Action action, TLCState state, TLCState next) {
    this(tool, action.pred, action.con, state, next);
  }

  /** Enters LET, labels and the substitutions of INSTANCE, which decide nothing. */
  private Formula(FastTool tool, SemanticNode outer, Context bindings, TLCState state, TLCState next) {
    SemanticNode inner = outer;
    Context all = bindings;
    while (body(inner) != null) {
      if (inner instanceof SubstInNode) {
        Context outside = all;
        for (Subst substitution : ((SubstInNode) inner).getSubsts()) {
          all = all.cons(substitution.getOp(), tool.getVal(substitution.getExpr(), outside, false));
        }
      }
      inner = body(inner);
    }
    this.node = inner;
    this.context = all;
    this.tool = tool;
    this.state = state;
    this.next = next;
  }

  /** What a LET, a label or a substitution encloses; null for any other node. */
  static SemanticNode body(SemanticNode node) {
    if (node instanceof LetInNode) {
      return ((LetInNode) node).getBody();
    }
    if (node instanceof LabelNode) {
      return ((LabelNode) node).getBody();
    }
    return node instanceof SubstInNode ? ((SubstInNode) node).getBody() : null;
  }

  /** Null for a number or a string. */
  OpApplNode application() {
    return node instanceof OpApplNode ? (OpApplNode) node : null;
  }

  String operator() {
    return application() == null ? "" : application().getOperator().getName().toString();
  }

  boolean is(String... operators) {
    return Arrays.asList(operators).contains(operator());
  }

  boolean isConjunction() {
    return is("$ConjList", "\\land");
  }

  boolean isDisjunction() {
    return is("$DisjList", "\\lor");
  }

  List<Formula> arguments() {
    return parts(application() == null ? null : application().getArgs());
  }

  /** The sets over which a quantifier ranges. */
  List<Formula> bounds() {
    return parts(application() == null ? null : application().getBdedQuantBounds());
  }

  private List<Formula> parts(SemanticNode[] nodes) {
    List<Formula> parts = new ArrayList<>();
    for (SemanticNode part : nodes == null ? new SemanticNode[0] : nodes) {
      if (part != null) {
        parts.add(new Formula(tool, part, context, state, next));
      }
    }
    return parts;
  }

  /** The value as TLC prints it; null if TLC cannot evaluate the expression. */
  String value() {
    try {
      IValue value = tool.eval(node, context, state, next, EvalControl.Clear);
      value.deepNormalize();
      return value.toString();
    } catch (RuntimeException undefined) {
      return null;
    }
  }

  boolean has(String wanted) {
    return Objects.equals(value(), wanted);
  }

  /** The first argument with this value; null if there is none. */
  Formula argumentWith(String wanted) {
    return arguments().stream().filter(part -> part.has(wanted)).findFirst().orElse(null);
  }

  /** A quantifier's body under the first binding that gives it this value; null if there is none. */
  Formula instanceWith(String wanted) {
    IContextEnumerator bindings = tool.contexts(application(), context, state, next, EvalControl.Clear);
    for (Context bound = bindings.nextElement(); bound != null; bound = bindings.nextElement()) {
      Formula instance = new Formula(tool, application().getArgs()[0], bound, state, next);
      if (instance.has(wanted)) {
        return instance;
      }
    }
    return null;
  }

  /** The branch that an IF or a CASE takes; null for any other expression. */
  Formula branch() {
    if (is("$IfThenElse")) {
      return arguments().get(arguments().get(0).has("TRUE") ? 1 : 2);
    }
    for (Formula arm : is("$Case") ? arguments() : List.<Formula>of()) {
      List<Formula> sides = arm.arguments();
      boolean isOther = sides.size() == 1;
      if (isOther || sides.get(0).has("TRUE")) {
        return sides.get(sides.size() - 1);
      }
    }
    return null;
  }

  /** The operator's definition in TLA+; null if it is built in. */
  OpDefNode definition() {
    Object found = application() == null ? null : tool.lookup(application().getOperator(), context, false);
    return found instanceof OpDefNode && ((OpDefNode) found).getBody() != null ? (OpDefNode) found : null;
  }

  /** The body of the definition, with the arguments of this call. */
  Formula expansion() {
    Context bound = tool.getOpContext(definition(), application().getArgs(), context, false);
    return new Formula(tool, definition().getBody(), bound, state, next);
  }

  /** The expression as its author wrote it, on one line and without comments; null if its module cannot be read. */
  String source() {
    Location place = node.getLocation();
    try {
      File file = tool.getResolver().resolve(place.source() + ".tla", true);
      String[] lines = new String(Files.readAllBytes(file.toPath()), StandardCharsets.UTF_8).split("\r\n|\r|\n");
      StringBuilder text = new StringBuilder();
      for (int number = place.beginLine(); number <= place.endLine(); number++) {
        String line = withoutTabs(lines[number - 1]);
        int start = number == place.beginLine() ? place.beginColumn() - 1 : 0;
        text.append(line, start, number == place.endLine() ? place.endColumn() : line.length()).append('\n');
      }
      return text.toString().replaceAll("(?s)\\(\\*.*?\\*\\)|\\\\\\*[^\n]*", " ").replaceAll("\\s+", " ").trim();
    } catch (IOException | RuntimeException unreadable) {
      return null;
    }
  }

  /** The parser counts columns with a tab stop after every eighth. */
  private static String withoutTabs(String line) {
    StringBuilder text = new StringBuilder();
    for (char character : line.toCharArray()) {
      text.append(character == '\t' ? " ".repeat(8 - text.length() % 8) : String.valueOf(character));
    }
    return text.toString();
  }
}
