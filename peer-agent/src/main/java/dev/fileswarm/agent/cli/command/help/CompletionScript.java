package dev.fileswarm.agent.cli.command.help;

import java.util.Collection;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import picocli.CommandLine;

/**
 * Writes what bash and zsh need to complete command lines.
 *
 * <p>picocli 4.7's {@code AutoComplete} writes only a bash script, of 4,600 lines. zsh does not load it from {@code site-functions}, where
 * the packages install completions, and sourcing it sets {@code COMPLETE_ALIASES} for the user's whole shell. It also takes an option's
 * value for an action, as in {@code admin --data log ban}, which {@code CompletionCommandTest} checks.
 */
final class CompletionScript {
    /** Joins the words that are not options in {@code typed}. Bash makes three words of {@code --site=paris}. */
    private static final String READ_WORD = """
            if [[ -n $skip ]]; then [[ $word == "=" ]] || skip=; continue; fi
            case $word in
                @VALUE_OPTIONS@) skip=1 ;;
                -*) ;;
                *) typed+=${typed:+/}$word
                    case $typed in "$word"|@ACTIONS@) command=$typed ;; esac ;;
            esac""";

    private static final String BASH = """
            # bash completion for fileswarm
            _fileswarm() {
                local cur=${COMP_WORDS[COMP_CWORD]} prev=${COMP_WORDS[COMP_CWORD-1]} word typed= command= skip= i
                for ((i = 1; i < COMP_CWORD; i++)); do
                    word=${COMP_WORDS[i]}
            @READ_WORD@
                done
                case $prev in
                    @FOLDER_OPTIONS@) COMPREPLY=($(compgen -d -- "$cur")); return ;;
                    @OPEN_OPTIONS@) return ;;
            @VALUES@
                esac
                if [ -z "$command" ]; then
                    COMPREPLY=($(compgen -W "@COMMANDS@ @GLOBALS@" -- "$cur"))
                    return
                fi
                if [ "$typed" = help ]; then
                    COMPREPLY=($(compgen -W "@COMMANDS@ @TOPICS@" -- "$cur"))
                    return
                fi
                if [[ $cur == -* ]]; then
                    case $command in
            @OPTIONS@
                    esac
                    return
                fi
                case $typed in
            @FIRST_WORDS@
                esac
                case $command in
                    @WITHOUT_FILES@) ;;
                    *) COMPREPLY=($(compgen -f -- "$cur")) ;;
                esac
            }
            complete -o filenames -F _fileswarm fileswarm ./fileswarm""";

    private static final String ZSH = """
            #compdef fileswarm
            # zsh completion for fileswarm
            _fileswarm() {
                local -a commands
                local word typed= command= skip= i prev=$words[CURRENT-1]
                commands=(
            @DESCRIBED@
                )
                for ((i = 2; i < CURRENT; i++)); do
                    word=$words[i]
            @READ_WORD@
                done
                case $prev in
                    @FOLDER_OPTIONS@) _files -/; return ;;
                    @OPEN_OPTIONS@) return ;;
            @VALUES@
                esac
                if [[ -z $command && $PREFIX == -* ]]; then
                    compadd -- @GLOBALS@
                    return
                fi
                if [[ -z $command || $typed == help ]]; then
                    _describe command commands
                    [[ -z $command ]] || compadd -- @TOPICS@
                    return
                fi
                if [[ $PREFIX == -* ]]; then
                    case $command in
            @OPTIONS@
                    esac
                    return
                fi
                case $typed in
            @FIRST_WORDS@
                esac
                case $command in
                    @WITHOUT_FILES@) ;;
                    *) _files ;;
                esac
            }
            if [[ $zsh_eval_context[-1] == loadautofunc ]]; then _fileswarm "$@"; else
                (( $+functions[compdef] )) || { autoload -Uz compinit && compinit -u; }
                compdef _fileswarm fileswarm
            fi""";

    private CompletionScript() {}

    static String bash(CommandLine commandLine) {
        return fill(
                BASH,
                new CompletionWords(commandLine),
                choice -> "COMPREPLY=($(compgen -W \"" + choice + "\" -- \"$cur\"))");
    }

    static String zsh(CommandLine commandLine) {
        return fill(ZSH, new CompletionWords(commandLine), choice -> "compadd -- " + choice);
    }

    /** @param choose how this shell is told of words to choose from */
    private static String fill(String template, CompletionWords words, UnaryOperator<String> choose) {
        return template.replace("@READ_WORD@\n", READ_WORD.indent(8))
                .replace("@VALUE_OPTIONS@", String.join("|", words.optionsWith(_ -> true)))
                .replace("@ACTIONS@", String.join("|", words.actions()))
                .replace("@COMMANDS@", String.join(" ", words.commands()))
                .replace("@TOPICS@", String.join(" ", words.topics()))
                .replace("@DESCRIBED@", described(words))
                .replace("@GLOBALS@", String.join(" ", words.globalOptions()))
                .replace("@FOLDER_OPTIONS@", String.join("|", words.folderOptions()))
                .replace("@OPEN_OPTIONS@", String.join("|", words.openOptions()))
                .replace("@VALUES@", cases(8, words.valuesByOption(), choose, "; return ;;"))
                .replace("@OPTIONS@", cases(12, words.optionsByCommand(), choose, " ;;"))
                .replace("@FIRST_WORDS@", cases(8, words.firstWordsByCommand(), choose, "; return ;;"))
                .replace("@WITHOUT_FILES@", String.join("|", words.withoutFiles()));
    }

    private static String cases(
            int indent, Map<String, Collection<String>> words, UnaryOperator<String> choose, String end) {
        return words.entrySet().stream()
                .map(entry -> " ".repeat(indent) + entry.getKey() + ") "
                        + choose.apply(String.join(" ", entry.getValue())) + end)
                .collect(Collectors.joining("\n"));
    }

    /** Within single quotes, and without what ends a word's description. */
    private static String described(CompletionWords words) {
        return words.commands().stream()
                .map(word -> "        '" + word + ":"
                        + words.about(word).replace("'", "").replace(":", ",") + "'")
                .collect(Collectors.joining("\n"));
    }
}
