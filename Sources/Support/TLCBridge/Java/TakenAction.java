import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDeclNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tlc2.tool.Action;
import tlc2.tool.TLCState;
import tlc2.tool.impl.FastTool;

/** Finds the action that takes a step, within a relation that TLC does not split, such as Next or Receive. */
public final class TakenAction {
  private TakenAction() { }

  /** The line "label TEXT" in the form in which TLC prints an action; none if the relation calls no other action. */
  public static List<String[]> describe(FastTool tool, Action relation, TLCState state, TLCState next) {
    List<String[]> lines = new ArrayList<>();
    // An operator beside other conjuncts that assign is only a part of the action, unless it chooses among actions.
    boolean isWhole = true;
    boolean isNameless = isRelation(relation.getLocation());
    Formula formula = new Formula(tool, relation, state, next);
    while (formula != null) {
      if (formula.definition() != null) {
        if (isWhole) {
          lines = List.<String[]>of(new String[] {"label", label(formula)});
          isNameless = isRelation(label(formula));
        }
        formula = formula.expansion();
      } else if (formula.isConjunction() && wrapped(formula) != null) {
        formula = wrapped(formula);
      } else if (formula.isConjunction() && isNameless) {
        formula = formula.arguments().stream().filter(part -> !part.is("UNCHANGED", "=") && assignedCount(part) > 0)
            .max(Comparator.comparingInt(TakenAction::assignedCount)).orElse(null);
      } else if (formula.isConjunction()) {
        int all = assignedCount(formula);
        formula = formula.arguments().stream().filter(part -> 2 * assignedCount(part) > all).findFirst().orElse(null);
        isWhole = isWhole && formula != null && assignedCount(formula) == all;
      } else if (formula.isDisjunction()) {
        isWhole = true;
        formula = formula.argumentWith("TRUE");
      } else if (formula.is("$BoundedExists")) {
        formula = formula.instanceWith("TRUE");
      } else {
        isWhole = isWhole || formula.is("$Case");
        formula = formula.branch();
      }
    }
    return lines;
  }

  /** The one conjunct beside UNCHANGED, if it only calls or chooses other actions; otherwise null. */
  private static Formula wrapped(Formula conjunction) {
    List<Formula> parts = conjunction.arguments();
    parts.removeIf(part -> part.is("UNCHANGED"));
    if (parts.size() != 1) {
      return null;
    }
    Formula part = parts.get(0);
    boolean isChoice = part.isDisjunction() || part.is("$BoundedExists");
    return isChoice || isAction(part) || part.isConjunction() && wrapped(part) != null ? part : null;
  }

  /** A helper such as Send sets one variable, and leaves the others to its caller. */
  private static boolean isAction(Formula call) {
    return call.definition() != null && assignedCount(call) > 1;
  }

  /** Whether a label names a whole next-state relation, so that any action within it says more. */
  private static boolean isRelation(String label) {
    return label.matches("(?s)<(Action|\\w*Next|Next(?!Index|Term)\\w*) .*");
  }

  private static String label(Formula call) {
    List<String> values = new ArrayList<>();
    call.arguments().forEach(argument -> values.add(argument.value()));
    String arguments = values.isEmpty() || values.contains(null) ? "" : "(" + String.join(",", values) + ")";
    OpDefNode definition = call.definition().getSource();
    return "<" + definition.getName() + arguments + " " + definition.getBody().getLocation() + ">";
  }

  /** The number of variables that a formula primes or leaves unchanged. */
  private static int assignedCount(Formula formula) {
    Set<String> variables = new HashSet<>();
    collect(formula.node, false, variables, new HashSet<>());
    return variables.size();
  }

  private static void collect(SemanticNode node, boolean isPrimed, Set<String> variables, Set<List<?>> entered) {
    if (Formula.body(node) != null) {
      collect(Formula.body(node), isPrimed, variables, entered);
    }
    if (!(node instanceof OpApplNode)) {
      return;
    }
    OpApplNode call = (OpApplNode) node;
    String name = call.getOperator().getName().toString();
    if (isPrimed && call.getOperator() instanceof OpDeclNode && call.getLevel() > 0) {
      variables.add(name);
    }
    if (call.getOperator() instanceof OpDefNode && entered.add(List.of(call.getOperator().getUid(), isPrimed))) {
      collect(((OpDefNode) call.getOperator()).getBody(), isPrimed, variables, entered);
    }
    for (SemanticNode argument : call.getArgs()) {
      collect(argument, isPrimed || name.equals("'") || name.equals("UNCHANGED"), variables, entered);
    }
  }
}
