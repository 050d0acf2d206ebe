package dev.fileswarm.agent.peer.wire;

/** What peers say to each other: one record for each kind of frame. Frames hold meaning; {@link FrameCodec} knows bytes. */
public sealed interface Frame
        permits Hello,
                Follow,
                Have,
                HaveMore,
                Suggest,
                HashesRequest,
                Hashes,
                Request,
                Blocks,
                Cancel,
                Busy,
                Refuse,
                MirrorFrame,
                PrivateText,
                Goodbye,
                Ping,
                Pong,
                LaneOffer,
                LaneEnd,
                LaneControl,
                LaneRequest,
                AcceptCompression,
                CompressedBlocks,
                DeltaBlocks,
                PresentGrant {}
