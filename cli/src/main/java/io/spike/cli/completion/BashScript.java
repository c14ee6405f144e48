package io.spike.cli.completion;

import io.spike.cli.line.Flag;
import java.util.List;

/** Completion for bash 3 and newer, without the bash-completion package. */
final class BashScript {

  private BashScript() {}

  static String of(List<CompletionNode> nodes) {
    StringBuilder script = new StringBuilder("""
        # bash completion for spike, made by 'spike completion bash'
        _spike() {
          local cur=${COMP_WORDS[COMP_CWORD]} prev=${COMP_WORDS[COMP_CWORD-1]} path= i word
          for ((i = 1; i < COMP_CWORD; i++)); do
            word=${COMP_WORDS[i]}
            case "${path:+$path }$word" in
        """);
    List<String> paths = CompletionNode.quotedPaths(nodes);
    script.append("      ").append(String.join(" | ", paths)).append(") path=\"${path:+$path }$word\" ;;\n");
    script.append("    esac\n  done\n  COMPREPLY=()\n  case \"$path:$prev\" in\n");
    for (CompletionNode node : nodes) {
      for (Flag flag : node.flags()) {
        if (flag.label() != null)
          appendValueCompletion(script, node.path(), flag);
      }
    }
    script.append("  esac\n  case $path in\n");
    for (CompletionNode node : nodes) {
      List<String> words = node.wordTexts();
      script.append("    '").append(node.path()).append("')\n      case $cur in\n        -*) COMPREPLY=($(compgen -W '")
          .append(node.flagNames()).append("' -- \"$cur\")) ;;\n        *) COMPREPLY=($(compgen -W '")
          .append(String.join(" ", words)).append("' -- \"$cur\")) ;;\n      esac\n      ;;\n");
    }
    return script.append("  esac\n}\ncomplete -o default -F _spike spike\n").toString();
  }

  private static void appendValueCompletion(StringBuilder script, String path, Flag flag) {
    List<String> patterns = flag.namesAndAliases().stream().map(name -> "'" + path + ":" + name + "'").toList();
    script.append("    ").append(String.join(" | ", patterns)).append(")\n");
    if (!flag.choices().isEmpty()) {
      script.append("      COMPREPLY=($(compgen -W '").append(String.join(" ", flag.choices()))
          .append("' -- \"$cur\"))\n");
    }
    script.append("      return\n      ;;\n");
  }
}
