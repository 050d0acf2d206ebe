package dev.fileswarm.agent.platform.libc;

/**
 * Exchanges two folders in one step for the installers: {@code SwapFolders ONE OTHER}. Exits with 1 and changes nothing where the
 * system cannot do that. {@code mv} can only since coreutils 9.5.
 */
final class SwapFolders {

    private SwapFolders() {}

    public static void main(String[] folders) {
        boolean isExchanged = Renameat2.exchange(folders[0], folders[1]);
        // This runtime's own folder has just moved, so it must load nothing more.
        Runtime.getRuntime().halt(isExchanged ? 0 : 1);
    }
}
