import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import tla2sany.semantic.FormalParamNode;
import tlc2.tool.Action;
import tlc2.tool.TLCState;
import tlc2.tool.impl.FastTool;

/** Follows a property that is false, or that cannot be evaluated, to the smallest part that decides this. */
public final class FailingConjunct {
  private static final int OPERAND_MAXIMUM = 8;
  private static final String TRUE = "TRUE";
  private static final String FALSE = "FALSE";

  private Formula formula;
  private String definition = "";
  private boolean isQuantified;
  private final Map<String, String> bindings = new LinkedHashMap<>();
  private final Map<String, String> operands = new LinkedHashMap<>();

  private FailingConjunct(Formula property) {
    formula = property;
    for (Formula part = decidingPart(); part != null; part = decidingPart()) {
      formula = part;
    }
    collect(formula, true);
  }

  /** The lines "conjunct TEXT VALUE DEFINITION MODULE LINE", "binding NAME VALUE" and "operand TEXT VALUE". */
  public static List<String[]> describe(FastTool tool, Action property, TLCState state, TLCState next) {
    FailingConjunct found = new FailingConjunct(new Formula(tool, property, state, next));
    Formula part = found.formula;
    List<String[]> lines = new ArrayList<>();
    if (part.source() == null) {
      throw new IllegalStateException("the text of the module cannot be read");
    }
    String value = part.value() == null ? "" : part.value();
    String line = String.valueOf(part.node.getLocation().beginLine());
    lines.add(new String[] {"conjunct", text(part), value, found.definition, part.node.getLocation().source(), line});
    found.bindings.forEach((name, bound) -> lines.add(new String[] {"binding", name, bound}));
    found.operands.forEach((name, bound) -> lines.add(new String[] {"operand", name, bound}));
    return lines;
  }

  /** On one line, the items of a bulleted list need parentheses in place of their indentation. */
  private static String text(Formula part) {
    String source = part.source();
    if (part.is("$ConjList", "$DisjList")) {
      return part.arguments().stream().map(FailingConjunct::item)
          .collect(Collectors.joining(part.isConjunction() ? " /\\ " : " \\/ "));
    }
    for (Formula argument : source == null ? List.<Formula>of() : part.arguments()) {
      boolean isList = argument.is("$ConjList", "$DisjList");
      if (argument.source() != null) {
        source = source.replace(argument.source(), isList ? item(argument) : text(argument));
      }
    }
    return source;
  }

  private static String item(Formula part) {
    boolean bindsLoosely = part.isConjunction() || part.isDisjunction()
        || part.is("=>", "\\equiv", "$BoundedExists", "$BoundedForall", "$IfThenElse", "$Case");
    return bindsLoosely ? "(" + text(part) + ")" : text(part);
  }

  /** Null if no single part decides the value. */
  private Formula decidingPart() {
    String value = formula.value();
    boolean isUndefined = value == null;
    if (isUndefined && formula.bounds().stream().anyMatch(set -> set.has(null))) {
      return null;
    }
    if (formula.is("$BoundedForall") && !TRUE.equals(value) || formula.is("$BoundedExists") && !FALSE.equals(value)) {
      isQuantified = true;
      return formula.instanceWith(value);
    }
    if (formula.is("$Case") && formula.branch() != null && formula.branch().is(TRUE, FALSE)) {
      return null;
    }
    if (formula.is("$IfThenElse", "$Case")) {
      Formula condition = formula.arguments().get(0);
      boolean isDecisive = formula.is("$IfThenElse") && (condition.has(null) || formula.branch().is(TRUE, FALSE));
      return isDecisive ? condition : formula.branch();
    }
    if (isUndefined && formula.bounds().isEmpty() && !formula.is("'", "$Except", "$RcdConstructor")) {
      Formula argument = formula.argumentWith(null);
      if (argument != null && argument.application() != null) {
        return argument;
      }
    }
    boolean isJunction = formula.isConjunction() || formula.isDisjunction();
    boolean oneDecides = (formula.isConjunction() ? FALSE : TRUE).equals(value) || formula.arguments().size() == 1;
    if (isJunction && oneDecides) {
      return formula.argumentWith(value);
    }
    if (formula.is("=>") && FALSE.equals(value)) {
      return formula.arguments().get(1);
    }
    return formula.is("\\lnot", "$SquareAct") ? formula.arguments().get(0) : enterDefinition(isUndefined);
  }

  /** A helper such as IsPrefix says more with its arguments than with its body. */
  private Formula enterDefinition(boolean isUndefined) {
    if (formula.definition() == null || formula.expansion().source() == null) {
      return null;
    }
    boolean isHelper = formula.definition().getLevel() == 0 && !formula.arguments().isEmpty();
    if (isHelper && isQuantified && !isUndefined) {
      return null;
    }
    definition = formula.operator();
    return formula.expansion();
  }

  /** Notes the bound names, and the largest parts that have a value of their own. */
  private void collect(Formula part, boolean wantsOperands) {
    if (part.application() == null || part.is(TRUE, FALSE)) {
      return;
    }
    boolean isName = part.application().getOperator() instanceof FormalParamNode;
    String value = isName || wantsOperands ? part.value() : null;
    boolean isCondition = (TRUE.equals(value) || FALSE.equals(value)) && part.definition() == null
        && !part.is("$FcnApply", "$RcdSelect", "'") && !part.arguments().isEmpty();
    boolean isOperand = part != formula && value != null && !isCondition && !part.is("$Pair");
    if (isOperand && part.source() != null && !value.replace("\"", "").equals(part.source().replace("\"", ""))) {
      if (isName) {
        bindings.put(part.source(), value);
      } else if (operands.size() < OPERAND_MAXIMUM) {
        operands.put(text(part), value);
      }
    }
    // Within a prime, a part would be evaluated in the wrong state.
    boolean goesOn = wantsOperands && !isOperand && !part.is("'");
    part.bounds().forEach(set -> collect(set, goesOn));
    part.arguments().forEach(argument -> collect(argument, goesOn));
  }
}
